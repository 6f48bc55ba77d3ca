package dev.pileus.model.history.timeline;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Doubt;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The members and instances that the cluster map shows at one moment. It is not a [ClusterImage],
/// so that no plan, check or verdict can be computed from past state.
///
/// @param viewer the client's name if it may see only some projects; otherwise empty
/// @param members in the server's order; empty for a standalone server
/// @param instances not copied, since there may be tens of thousands; the caller must not change it
public record MapState(
        String viewer, List<RecordedMember> members, Map<InstanceKey, RecordedInstance> instances) {
    static final MapState EMPTY = new MapState("", List.of(), Map.of());

    public MapState {
        members = List.copyOf(members);
        instances = Collections.unmodifiableMap(instances);
    }

    /// Extracts the map state from a live cluster image; empty if its server, members or instances
    /// are pending, unread or outdated.
    public static Optional<MapState> of(ClusterImage image) {
        return isCurrent(image)
                ? Optional.of(of(image, instancesOf(image.instances())))
                : Optional.empty();
    }

    /// Returns this state with no other instances than the named ones.
    MapState only(Set<InstanceKey> keys) {
        var kept = HashMap.<InstanceKey, RecordedInstance>newHashMap(keys.size());
        keys.forEach(key -> kept.computeIfAbsent(key, instances::get));
        return new MapState(viewer, members, kept);
    }

    static boolean isCurrent(ClusterImage image) {
        return image.isRead()
                && image.isCurrent(Part.INSTANCES)
                && !Doubt.aboutMemberList(image).contains(new Doubt.Outdated());
    }

    static MapState of(ClusterImage image, Map<InstanceKey, RecordedInstance> instances) {
        boolean split = !Doubt.aboutMemberList(image).isEmpty();
        return new MapState(
                image.isRestricted() ? "client " + image.server().authUserName() : "",
                image.members().stream().map(one -> RecordedMember.of(one, split)).toList(),
                instances);
    }

    static Map<InstanceKey, RecordedInstance> instancesOf(List<Instance> instances) {
        var recorded = HashMap.<InstanceKey, RecordedInstance>newHashMap(instances.size());
        for (var instance : instances) {
            var one = RecordedInstance.of(instance);
            recorded.put(one.key(), one);
        }
        return recorded;
    }
}
