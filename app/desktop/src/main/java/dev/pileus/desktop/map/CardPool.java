package dev.pileus.desktop.map;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.scene.layout.Pane;

/// Pools the member card nodes of the cluster map. A member keeps its node while it is visible,
/// since changing the text of every node on each frame would make the map slow.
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
    private final Deque<MemberCard> spare = new ArrayDeque<>();

    CardPool(Pane parent, Supplier<MemberCard> newCard) {
        this.parent = parent;
        this.newCard = newCard;
    }

    MemberCard take(MapLayout.Place place) {
        return inUse.computeIfAbsent(
                Key.of(place),
                _ -> {
                    var card = spare.isEmpty() ? newCard.get() : spare.pop();
                    parent.getChildren().add(card);
                    return card;
                });
    }

    /// Removes all cards except the wanted ones from the map, and keeps them for reuse.
    void keep(Set<Key> wanted) {
        var entries = inUse.entrySet().iterator();
        while (entries.hasNext()) {
            var entry = entries.next();
            if (!wanted.contains(entry.getKey())) {
                parent.getChildren().remove(entry.getValue());
                spare.push(entry.getValue());
                entries.remove();
            }
        }
    }

    /// Discards the unused card nodes that were kept for reuse.
    void trim() {
        spare.clear();
    }

    Optional<MemberCard> find(MapLayout.Place place) {
        return Optional.ofNullable(inUse.get(Key.of(place)));
    }

    List<MemberCard> shown() {
        return List.copyOf(inUse.values());
    }
}
