package dev.pileus.desktop.map;

import dev.pileus.model.history.timeline.MapState;
import dev.pileus.model.history.timeline.RecordedInstance;
import dev.pileus.model.history.timeline.RecordedMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Builds the member cards for past states of the map. It caches those of the previous call, since
/// a step of the time slider changes few members. Not thread-safe.
public final class PastCards {
    private Map<RecordedMember, CardContent> last = new HashMap<>();

    /// Returns a card for each member of a recorded cluster state, in the order of its member list.
    List<CardContent> of(MapState state) {
        var byMember = HashMap.<String, List<RecordedInstance>>newHashMap(state.members().size());
        state.instances()
                .forEach((_, instance) ->
                        byMember.computeIfAbsent(instance.location(), _ -> new ArrayList<>())
                                .add(instance));
        var made = new LinkedHashMap<RecordedMember, CardContent>();
        for (var member : state.members()) {
            made.put(member, last.computeIfAbsent(member, CardContent::of));
        }
        last = made;
        return made.values().stream()
                .map(card -> card.with(byMember.getOrDefault(card.member(), List.of())))
                .toList();
    }
}
