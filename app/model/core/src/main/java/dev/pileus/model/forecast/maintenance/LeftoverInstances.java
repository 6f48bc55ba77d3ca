package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.Origins;
import java.util.List;
import java.util.stream.Collectors;

/// The instances that an incomplete evacuation or restore of a member left in the wrong place or
/// state.
///
/// @param away instances of an online member that are still where its evacuation moved them
/// @param stopped instances on an online member that its evacuation stopped and that were not
///   started again
/// @param stranded instances that are still up on an evacuated member
public record LeftoverInstances(
        String member,
        List<InstanceKey> away,
        List<InstanceKey> stopped,
        List<InstanceKey> stranded) {
    public LeftoverInstances {
        away = List.copyOf(away);
        stopped = List.copyOf(stopped);
        stranded = List.copyOf(stranded);
    }

    /// Returns an entry for each member with leftovers, in the server's order. Skips members that
    /// are being evacuated or restored.
    public static List<LeftoverInstances> of(ClusterImage image) {
        var here = image.instancesByMember();
        var away =
                image.instances().stream()
                        .filter(Origins::isAway)
                        .collect(Collectors.groupingBy(Origins::of));
        return image.members().stream()
                .filter(member -> member.answers() && !Underway.on(image, member))
                .map(member ->
                        of(
                                member,
                                here.getOrDefault(member.name(), List.of()),
                                away.getOrDefault(member.name(), List.of())))
                .filter(leftovers -> !leftovers.isEmpty())
                .toList();
    }

    private static LeftoverInstances of(
            MemberImage member, List<Instance> here, List<Instance> away) {
        return switch (member.condition()) {
            case ONLINE ->
                    new LeftoverInstances(
                            member.name(),
                            keys(away),
                            keys(here.stream().filter(AutoStart::isStoppedForNow).toList()),
                            List.of());
            case EVACUATED ->
                    new LeftoverInstances(
                            member.name(),
                            List.of(),
                            List.of(),
                            keys(here.stream().filter(Instance::isUp).toList()));
            case OFFLINE, EVACUATING, RESTORING, BLOCKED, UNKNOWN ->
                    new LeftoverInstances(member.name(), List.of(), List.of(), List.of());
        };
    }

    private static List<InstanceKey> keys(List<Instance> instances) {
        if (instances.isEmpty()) {
            return List.of(); // as on nearly every member of a large cluster
        }
        return ProjectOrders.of(instances).getFirst().stream().map(InstanceKey::of).toList();
    }

    private boolean isEmpty() {
        return away.isEmpty() && stopped.isEmpty() && stranded.isEmpty();
    }

    /// Determines which instances servers start automatically.
    static final class AutoStart {
        private static final String RUNNING = "RUNNING";

        private AutoStart() {}

        /// Returns whether the instance was stopped by the server rather than by a user. A restore
        /// starts such an instance in place.
        static boolean isStoppedForNow(Instance instance) {
            return !instance.isUp() && wasUp(instance);
        }

        /// Returns whether the instance starts automatically, when its member starts or after an
        /// evacuation has moved it. LXD skips one that is protected from starting.
        static boolean startsByItself(Instance instance) {
            var autostart = instance.setting("boot.autostart");
            boolean asBefore = autostart.isEmpty() || autostart.equals("last-state");
            return (Flags.isOn(autostart) || (asBefore && wasUp(instance)))
                    && !Flags.isOn(instance.setting("security.protection.start"));
        }

        private static boolean wasUp(Instance instance) {
            return instance.volatileKey(Instance.LAST_POWER).equals(RUNNING);
        }
    }
}
