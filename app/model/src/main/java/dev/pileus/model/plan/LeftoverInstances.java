package dev.pileus.model.plan;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.MemberImage;
import java.util.List;
import java.util.stream.Collectors;

/// What an evacuation or restore that went half way left behind on a member.
///
/// @param away the member is in service, but these of its evacuation are still elsewhere
/// @param stopped the member is in service, but these were stopped for its evacuation and nobody
///   started them again
/// @param stranded the member is evacuated, but these run there nevertheless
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

    /// Members with leftovers, in the server's order; none of those that are being evacuated or
    /// restored.
    public static List<LeftoverInstances> of(ClusterImage image) {
        var here = image.instancesByMember();
        var away =
                image.instances().stream()
                        .filter(Origins::isAway)
                        .collect(Collectors.groupingBy(Origins::of));
        return image.members().stream()
                .filter(member -> !Underway.on(image, member))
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

    /// What servers start by themselves.
    static final class AutoStart {
        private static final String RUNNING = "RUNNING";

        private AutoStart() {}

        /// Stopped, but not because a user wished so: a restore starts it where it is.
        static boolean isStoppedForNow(Instance instance) {
            return !instance.isUp() && wasUp(instance);
        }

        /// Whether it starts with its member, or on the one that it is moved to.
        static boolean startsByItself(Instance instance) {
            var autostart = instance.setting("boot.autostart");
            boolean asBefore = autostart.isEmpty() || autostart.equals("last-state");
            return Flags.isOn(autostart) || (asBefore && wasUp(instance));
        }

        private static boolean wasUp(Instance instance) {
            return instance.volatileKey(Instance.LAST_POWER).equals(RUNNING);
        }
    }

    /// Which member evacuated instances belong to.
    static final class Origins {
        private Origins() {}

        /// Empty for an instance that was not evacuated.
        static String of(Instance instance) {
            return instance.volatileKey(Instance.EVACUATE_ORIGIN);
        }

        /// Whether an instance belongs to a member and is elsewhere.
        static boolean isAway(Instance instance) {
            return !of(instance).isEmpty() && !of(instance).equals(instance.location());
        }

        /// Instances that belong to a member but are elsewhere, in the server's order.
        static List<Instance> away(ClusterImage image, String member) {
            var away =
                    image.instances().stream()
                            .filter(one -> of(one).equals(member))
                            .filter(one -> !one.location().equals(member))
                            .toList();
            return ProjectOrders.of(away).getFirst();
        }
    }
}
