package dev.pileus.desktop.map;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.map.BalancePreview.Phase;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.balance.BalanceLimits;
import dev.pileus.model.text.Messages;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The bar below the map that sums up the drawn moves, sets their limits and leads to their plan.
final class BalanceBar extends VBox {
    private static final int ANY = BalanceLimits.DEFAULT.maxMoves();

    /// The width below which the controls stand under the words.
    private static final double NARROW = 760;

    private final Messages messages;
    private final Label headline = Widgets.uncut("");
    private final Label detail = Widgets.uncut("");
    private final CheckBox liveOnly;
    private final ComboBox<Integer> most = new ComboBox<>();
    private final Button discard;
    private final Button again;
    private final Button review;

    BalanceBar(BalancePreview preview, Messages messages, Lifetime lifetime) {
        super(6);
        this.messages = messages;
        headline.setId("balance-headline");
        detail.setId("balance-detail");
        liveOnly = new CheckBox(messages.text("map.balance.liveOnly"));
        liveOnly.setId("balance-live-only");
        liveOnly.setSelected(preview.limits().liveOnly());
        most.setId("balance-most");
        most.getItems().addAll(ANY, 1, 2, 3, 5, 10, 20, 50);
        most.setValue(preview.limits().maxMoves());
        Widgets.setTitles(
                most,
                count ->
                        messages.text(
                                count == ANY ? "map.balance.any" : "map.balance.most", count));
        Runnable limit =
                () -> preview.limit(new BalanceLimits(most.getValue(), liveOnly.isSelected()));
        most.valueProperty().subscribe(limit);
        liveOnly.selectedProperty().subscribe(limit);
        discard = Widgets.button("balance-discard", "", preview::discard);
        again =
                Widgets.button(
                        "balance-again", messages.text("map.balance.again"), preview::propose);
        review =
                Widgets.button(
                        "balance-review", messages.text("map.balance.review"), preview::review);
        review.getStyleClass().add("accent");
        var limits = Widgets.styled(new VBox(4, most, liveOnly), "balance-limits");
        var controls = Widgets.row(8, limits, Widgets.gap(), discard, again, review);
        controls.setMinWidth(USE_PREF_SIZE);
        var words = new VBox(4, headline, detail);
        words.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(words, Priority.ALWAYS);
        var line = Widgets.row(12, words, controls);
        getChildren().add(line);
        widthProperty()
                .subscribe(() ->
                        FxThread.later(() -> place(controls, getWidth() < NARROW ? this : line)));
        getStyleClass().add("balance-bar");
        setId("balance-bar");
        setMinSize(0, USE_PREF_SIZE);
        VBox.setMargin(this, new Insets(10, 0, 0, 0));
        lifetime.follow(preview.state(), this::show);
    }

    private static void place(Node controls, Pane parent) {
        if (!parent.getChildren().contains(controls)) {
            parent.getChildren().add(controls);
        }
    }

    private void show(BalancePreview.State state) {
        Widgets.show(this, state.phase() != Phase.NONE);
        headline.setText(messages.text(state.headline()));
        detail.setText(messages.text(state.detail()));
        Widgets.show(detail, !detail.getText().isEmpty());
        boolean moves = !state.moves().isEmpty();
        discard.setText(messages.text(moves ? "map.balance.discard" : "map.balance.close"));
        Widgets.show(review, moves);
        Widgets.show(again, state.phase() == Phase.DROPPED);
    }
}
