package dev.pileus.desktop.map;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import javafx.scene.layout.Pane;

/// Pools the member card nodes of the cluster map. A member keeps its node while it is visible,
/// since changing the text of every node on each frame would make the map slow. A card that leaves
/// the view is only hidden, since JavaFX styles a node anew whenever it is added to the scene.
final class CardPool {
    /// Identifies a member's card on the map. Includes the lane, such as a cluster group, since a
    /// member may appear in several.
    record Key(String lane, String member) {
        static Key of(MapLayout.Place place) {
            return new Key(place.lane(), place.card().member());
        }
    }

    private final Pane parent;
    private final Supplier<MemberCard> newCard;
    private final Map<Key, MemberCard> inUse = new LinkedHashMap<>();
    private final SequencedMap<Key, MemberCard> hidden = new LinkedHashMap<>();

    CardPool(Pane parent, Supplier<MemberCard> newCard) {
        this.parent = parent;
        this.newCard = newCard;
    }

    MemberCard take(MapLayout.Place place) {
        var card = inUse.computeIfAbsent(Key.of(place), _ -> spare());
        card.setVisible(true);
        return card;
    }

    private MemberCard spare() {
        if (!hidden.isEmpty()) {
            return hidden.pollFirstEntry().getValue();
        }
        var card = newCard.get();
        parent.getChildren().add(card);
        return card;
    }

    /// Hides all cards except the wanted ones. A wanted member gets its hidden card back.
    void keep(Set<Key> wanted) {
        inUse.forEach((key, card) -> {
            if (!wanted.contains(key)) {
                card.setVisible(false);
                hidden.put(key, card);
            }
        });
        inUse.keySet().retainAll(wanted);
        for (var key : wanted) {
            var card = hidden.remove(key);
            if (card != null) {
                inUse.put(key, card);
            }
        }
    }

    /// Discards the hidden cards, except those of the given places.
    void trim(List<MapLayout.Place> places) {
        if (hidden.isEmpty()) {
            return;
        }
        var gone = new HashMap<>(hidden);
        places.forEach(place -> gone.remove(Key.of(place)));
        hidden.keySet().removeAll(gone.keySet());
        parent.getChildren().removeAll(Set.copyOf(gone.values()));
    }

    Optional<MemberCard> find(MapLayout.Place place) {
        return Optional.ofNullable(inUse.get(Key.of(place)));
    }

    List<MemberCard> shown() {
        return List.copyOf(inUse.values());
    }
}
