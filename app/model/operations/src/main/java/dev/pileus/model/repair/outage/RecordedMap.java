package dev.pileus.model.repair.outage;

import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.timeline.MapState;
import dev.pileus.model.history.timeline.PastMoment;
import dev.pileus.model.history.timeline.RecordedInstance;
import dev.pileus.model.history.timeline.RecordedMember;
import dev.pileus.model.history.timeline.Timeline;
import dev.pileus.model.repair.evidence.LastMap;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The last known map of a cluster that cannot be read. It is only displayed.
///
/// @param at empty if nothing is known
/// @param instances by member, each with the last state that its server could tell
public record RecordedMap(
        Optional<Instant> at,
        List<RecordedMember> members,
        Map<String, List<RecordedInstance>> instances) {
    public static final RecordedMap NONE = new RecordedMap(Optional.empty(), List.of(), Map.of());

    private static final Logger LOG = LoggerFactory.getLogger(RecordedMap.class);

    /// The most earlier maps that are searched for the states of a dead member's instances.
    private static final int MOST_STEPS = 20;

    public RecordedMap {
        members = List.copyOf(members);
        instances = Map.copyOf(instances);
    }

    /// Returns the map that this console last saw, or else the newest of the history. Blocks.
    ///
    /// @param seen the last image of the working cluster, or [ClusterImage#nothing]
    public static RecordedMap read(
            ClusterImage seen, Optional<HistoryStore> history, InstantSource time) {
        var last =
                MapState.of(seen)
                        .map(state -> new PastMoment.Recorded(seen.takenAt(), state))
                        .or(() -> history.flatMap(store -> LastMap.of(store, time)));
        if (last.isEmpty()) {
            return NONE;
        }
        var map = last.get();
        var instances = new HashMap<>(map.state().instances());
        history.ifPresent(store -> replaceErrors(instances, new Timeline(store, time), map.at()));
        return new RecordedMap(
                Optional.of(map.at()),
                map.state().members(),
                instances.values().stream()
                        .collect(Collectors.groupingBy(RecordedInstance::location)));
    }

    /// Looks up earlier states, since a server lists the instances of a silent member as Error.
    private static void replaceErrors(
            Map<InstanceKey, RecordedInstance> instances, Timeline timeline, Instant from) {
        try {
            var moment = timeline.previous(from);
            for (int step = 0;
                    step < MOST_STEPS
                            && moment.isPresent()
                            && instances.values().stream().anyMatch(RecordedMap::isError);
                    step++) {
                if (timeline.at(moment.get()) instanceof PastMoment.Recorded(_, var state)) {
                    instances.replaceAll((_, instance) -> orEarlier(instance, state));
                }
                moment = timeline.previous(moment.get());
            }
        } catch (HistoryFault unreadable) {
            LOG.warn("Cannot read the earlier states of instances", unreadable);
        }
    }

    private static RecordedInstance orEarlier(RecordedInstance instance, MapState state) {
        var earlier = state.instances().getOrDefault(instance.key(), instance);
        return isError(instance) && earlier.location().equals(instance.location())
                ? earlier
                : instance;
    }

    private static boolean isError(RecordedInstance instance) {
        return instance.statusCode() == StatusCode.ERROR;
    }

    public List<RecordedInstance> instancesOn(String member) {
        return instances.getOrDefault(member, List.of());
    }
}
