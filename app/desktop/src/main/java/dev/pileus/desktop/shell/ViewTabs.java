package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/// The tabs above views that share a navigation entry, such as Health and Warnings.
final class ViewTabs extends HBox {
    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

    private final Views views;
    private final Messages messages;
    private final Lifetime lifetime;
    private Lifetime drawn;

    ViewTabs(Views views, Messages messages, Lifetime lifetime) {
        this.views = views;
        this.messages = messages;
        this.lifetime = lifetime;
        this.drawn = lifetime.child();
        getStyleClass().add("view-tabs");
        lifetime.follow(views.all(), this::draw);
        lifetime.follow(views.shown(), _ -> draw());
        lifetime.follow(views.page(), _ -> draw());
    }

    private void draw() {
        drawn.close();
        drawn = lifetime.child();
        getChildren().clear();
        var shown = views.shown().get();
        var tabs = shown.map(views::tabsOf).orElse(List.of());
        Widgets.show(this, tabs.size() > 1 && views.page().get().isEmpty());
        if (isVisible()) {
            tabs.forEach(view -> getChildren().add(tab(view, shown.equals(Optional.of(view)))));
        }
    }

    private Node tab(View view, boolean chosen) {
        var count = Widgets.label("", "count");
        var tab = new Button(messages.text(view.title()));
        tab.setId("view-tab-" + view.place().name().toLowerCase(Locale.ROOT));
        tab.getStyleClass().setAll("view-tab");
        tab.pseudoClassStateChanged(CHOSEN, chosen);
        tab.setOnAction(_ -> views.show(view.place()));
        drawn.follow(
                view.badge(),
                badge -> {
                    count.setText(messages.quantities().number(badge.count()));
                    ToneStyle.paint(count, badge.tone());
                    tab.setGraphic(badge.count() < 0 ? null : count);
                });
        return tab;
    }
}
