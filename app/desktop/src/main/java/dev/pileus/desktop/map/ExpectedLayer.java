package dev.pileus.desktop.map;

import dev.pileus.model.members.tokens.ExpectedMember;
import java.util.ArrayList;
import java.util.function.Function;
import javafx.scene.layout.Pane;

/// The layer of the map with the cards of the servers that are expected to join.
final class ExpectedLayer extends Pane {
    private final Function<ExpectedMember, ExpectedCard> newExpected;

    ExpectedLayer(Function<ExpectedMember, ExpectedCard> newExpected) {
        this.newExpected = newExpected;
    }

    /// Rebuilds the cards of expected members, which are few and show a countdown. Keeps the node
    /// of an unchanged card, since a button that is replaced while pressed does not fire.
    void show(MapLayout layout) {
        var before = getChildren().stream().map(ExpectedCard.class::cast).toList();
        // Tracks the old card nodes that are still free for reuse. A server in several groups has
        // identical cards, one per lane, which must not share a node.
        var unused = new ArrayList<>(before);
        var cards = new ArrayList<ExpectedCard>();
        for (var place : layout.expected()) {
            var fresh = newExpected.apply(place.member());
            var card = unused.stream().filter(fresh::isLike).findFirst().orElse(fresh);
            unused.remove(card);
            card.setPrefSize(place.bounds().getWidth(), place.bounds().getHeight());
            card.relocate(place.bounds().getMinX(), place.bounds().getMinY());
            cards.add(card);
        }
        if (!cards.equals(before)) {
            getChildren().setAll(cards);
        }
    }
}
