package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.connections.wizard.StockRemotes.Found;
import dev.pileus.desktop.connections.wizard.StockRemotes.Offer;
import dev.pileus.desktop.theme.LineCell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.layout.VBox;

/// Lists the remotes of this machine's `incus` and `lxc` clients for selection, followed by the
/// errors met while reading their configuration.
final class OfferList extends VBox {
    private static final int MOST_ROWS = 4;
    private static final double ROW = 54;

    private final ListView<Offer> offers = new ListView<>();
    private final ObjectProperty<Optional<Offer>> chosen;
    private final Messages messages;

    OfferList(
            ObjectProperty<Optional<Offer>> chosen,
            StockRemotes remotes,
            ConnectWorkflow workflow,
            Messages messages,
            Lifetime lifetime) {
        super(10);
        this.chosen = chosen;
        this.messages = messages;
        offers.setId("connect-offers");
        offers.getStyleClass().add("offers");
        offers.setFixedCellSize(ROW);
        offers.setCellFactory(_ -> new OfferCell());
        offers.setOnMouseClicked(click -> {
            if (click.getClickCount() == 2) {
                workflow.next();
            }
        });
        lifetime.follow(remotes.found(), this::show);
        lifetime.follow(
                offers.getSelectionModel().selectedItemProperty(),
                offer -> chosen.set(Optional.ofNullable(offer)));
    }

    private void show(Optional<Found> known) {
        var before = chosen.get();
        var all = known.map(Found::offers).orElse(List.of());
        offers.getItems().setAll(all);
        offers.setPrefHeight(Math.min(all.size(), MOST_ROWS) * ROW + 4);
        before.or(() -> all.stream().filter(Offer::isDefault).findFirst())
                .or(() -> all.stream().findFirst())
                .ifPresent(offers.getSelectionModel()::select);
        getChildren().setAll(all.isEmpty() ? nothing(known.isPresent()) : offers);
        var faults = known.map(Found::problems).orElse(List.of());
        if (!faults.isEmpty()) {
            var problems = new VBox(4);
            problems.setId("connect-problems");
            problems.getStyleClass().addAll("verdict", "tone-caution");
            faults.forEach(
                    fault -> problems.getChildren().add(Widgets.wrapped(messages.text(fault))));
            getChildren().add(problems);
        }
    }

    private VBox nothing(boolean looked) {
        var title =
                Widgets.wrapped(
                        messages.text(looked ? "connect.found.nothing" : "connect.found.looking"));
        title.getStyleClass().add("empty-title");
        var detail = Widgets.wrapped(messages.text("connect.found.nothing.detail"));
        detail.getStyleClass().add("quiet-text");
        Widgets.show(detail, looked);
        var box = new VBox(title, detail);
        box.getStyleClass().add("nothing");
        return box;
    }

    /// Shows a remote's name, product and certificate status, and its addresses below.
    private final class OfferCell extends LineCell<Offer> {
        private final Label name = label("offer-name");
        private final Label product = label("pill");
        private final Label knowledge = label("field-note");
        private final Label where = label("field-note");
        private final VBox lines;

        OfferCell() {
            var gap = Widgets.gap();
            var first = Widgets.row(8, name, product, gap, knowledge);
            lines = new VBox(3, first, where);
            lines.setAlignment(Pos.CENTER_LEFT);
        }

        @Override
        protected Node draw(Offer offer) {
            name.setText(offer.name());
            product.setText(offer.product());
            where.setText(messages.text(offer.where()));
            knowledge.setText(messages.text(offer.knowledge()));
            return lines;
        }

        private static Label label(String styleClass) {
            return Widgets.label("", styleClass, "tone-neutral");
        }
    }
}
