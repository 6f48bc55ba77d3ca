package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Separator;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Shows the registered views as the navigation list on the left.
final class NavigationController {
    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

    private final Views views;
    private final Messages messages;
    private final Lifetime lifetime;
    private Lifetime drawn;
    private List<View> listed = List.of();

    @FXML private VBox root;

    NavigationController(Views views, Messages messages, Lifetime lifetime) {
        this.views = views;
        this.messages = messages;
        this.lifetime = lifetime;
        this.drawn = lifetime.child();
    }

    @FXML
    void initialize() {
        lifetime.follow(views.surrounded(), _ -> draw());
        lifetime.follow(views.all(), this::drawSoon);
    }

    /// Draws once for all the views that a cluster adds or removes together.
    private void drawSoon() {
        FxThread.later(() -> {
            if (!lifetime.hasEnded() && !listed.equals(views.all())) {
                draw();
            }
        });
    }

    private void draw() {
        drawn.close();
        drawn = lifetime.child();
        root.getChildren().clear();
        listed = List.copyOf(views.all());
        if (!views.surrounded().get()) {
            return;
        }
        boolean above = false;
        for (var view : views.entries()) {
            if (above && view.place().belowTheLine()) {
                root.getChildren().add(new Separator());
            }
            above = !view.place().belowTheLine();
            root.getChildren().add(entry(view));
        }
    }

    private Node entry(View view) {
        var name = new Label(messages.text(view.title()));
        Widgets.stretch(name);
        var count = Widgets.label("", "count");
        count.setMinWidth(Label.USE_PREF_SIZE);
        var silent = Widgets.label("", "pill", Tone.DANGER.styleClass());
        silent.setMinWidth(Label.USE_PREF_SIZE);
        for (var tab : views.tabsOf(view)) {
            drawn.follow(tab.badge(), _ -> show(views.badgeOf(view), count, silent));
        }
        var icon = Icons.of(view.icon());
        var line = new HBox(2, icon, name, new HBox(6, silent, count));
        HBox.setMargin(icon, new Insets(0, 6, 0, 0));
        count.setMaxHeight(Double.MAX_VALUE);
        line.setFillHeight(false);
        line.setAlignment(Pos.CENTER_LEFT);
        var button = new Button(null, line);
        button.setId("nav-" + view.place().name().toLowerCase(Locale.ROOT));
        button.getStyleClass().setAll("navigation-entry");
        button.setMaxWidth(Double.MAX_VALUE);
        button.setAccessibleText(name.getText());
        line.prefWidthProperty().bind(button.widthProperty().subtract(22));
        button.setOnAction(_ -> views.show(view.place()));
        drawn.follow(
                views.shown(),
                shown ->
                        button.pseudoClassStateChanged(
                                CHOSEN, shown.map(views::entryOf).equals(Optional.of(view))));
        return button;
    }

    private void show(CountBadge badge, Label count, Label silent) {
        boolean loading = badge.equals(CountBadge.LOADING);
        count.setText(
                loading
                        ? "…"
                        : badge.count() < 0 ? "" : messages.quantities().number(badge.count()));
        count.setAccessibleText(loading ? messages.text("shell.loading") : count.getText());
        Widgets.show(silent, badge.silent() > 0);
        silent.setText(messages.text("shell.silent.brief", badge.silent()));
        silent.setAccessibleText(messages.text("shell.silent", badge.silent()));
        ToneStyle.paint(count, badge.tone());
    }
}
