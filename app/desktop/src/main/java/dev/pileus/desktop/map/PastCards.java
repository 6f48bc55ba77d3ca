package dev.pileus.desktop.map;

import dev.pileus.model.timeline.MapState;
import dev.pileus.model.timeline.RecordedInstance;
import dev.pileus.model.timeline.RecordedMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Makes the cards of past moments. It keeps those of the last moment, since a step of the time
/// slider changes few members. For one thread at a time.
public final class PastCards {
    private Map<String, Made> last = Map.of();

    /// Returns a card for each member, in the state's order.
    List<CardContent> of(MapState state) {
        var byMember = HashMap.<String, List<RecordedInstance>>newHashMap(state.members().size());
        state.instances()
                .forEach((_, instance) ->
                        byMember.computeIfAbsent(instance.location(), _ -> new ArrayList<>())
                                .add(instance));
        var made = new LinkedHashMap<String, Made>();
        for (var member : state.members()) {
            var instances = byMember.getOrDefault(member.name(), List.of());
            var known = last.get(member.name());
            made.put(
                    member.name(),
                    known != null && known.shows(member, instances)
                            ? known
                            : new Made(member, instances, CardContent.of(member, instances)));
        }
        last = made;
        return made.values().stream().map(Made::card).toList();
    }

    private record Made(RecordedMember member, List<RecordedInstance> instances, CardContent card) {
        boolean shows(RecordedMember other, List<RecordedInstance> itsInstances) {
            return member.equals(other) && instances.equals(itsInstances);
        }
    }
}
