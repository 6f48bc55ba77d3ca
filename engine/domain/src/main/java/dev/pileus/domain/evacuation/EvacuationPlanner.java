package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuatedInstances.EvacuatedInstance;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.networks.ProjectNetworks;
import dev.pileus.domain.placement.Placement;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.Placement.PlacementNeeds;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.domain.volumes.Volumes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Plans the evacuation of all instances of a member at once, so that each placement counts the
/// earlier ones. [InstanceEvacuationMode] selects the action; this class selects the target.
final class EvacuationPlanner {
    private EvacuationPlanner() {}

    /// Plans the evacuation: returns, for each instance, whether it is migrated and to which
    /// member, stopped, or left alone.
    ///
    /// @param candidates all members, in tie-breaking order
    /// @param asked the mode requested for the whole evacuation
    static List<EvacuationStep> of(
            List<EvacuatedInstance> evacuated,
            List<PlacementCandidate> candidates,
            InstanceEvacuationMode asked) {
        var room = new ArrayList<>(candidates);
        return evacuated.stream()
                .map(resident ->
                        new EvacuationStep(resident.instance(), decision(resident, room, asked)))
                .toList();
    }

    private static EvacuationDecision decision(
            EvacuatedInstance resident,
            List<PlacementCandidate> room,
            InstanceEvacuationMode asked) {
        var own = InstanceEvacuationMode.of(resident.instance().setting(Instance.EVACUATE));
        var mode = InstanceEvacuationMode.of(asked, own, resident.movable());
        if (!mode.moves()) {
            return resident.up()
                    ? new EvacuationDecision.Stopped(mode == InstanceEvacuationMode.FORCE_STOP)
                    : new EvacuationDecision.LeftAlone();
        }
        var target = Placement.best(room, resident.need());
        if (target.isEmpty()) {
            return resident.up()
                    ? new EvacuationDecision.Stranded()
                    : new EvacuationDecision.LeftAlone();
        }
        room.replaceAll(candidate ->
                candidate.id() == target.get().id() ? candidate.withOneMore() : candidate);
        return new EvacuationDecision.Moved(target.get());
    }

    /// The planned action for one instance.
    record EvacuationStep(StoredInstance instance, EvacuationDecision decision) {}

    /// The action to take on an instance whose member is evacuated.
    sealed interface EvacuationDecision {
        /// The instance is already stopped and stays on its member.
        record LeftAlone() implements EvacuationDecision {}

        /// The instance is stopped and stays on its member.
        ///
        /// @param forced whether it is killed instead of shut down cleanly
        record Stopped(boolean forced) implements EvacuationDecision {}

        /// The instance is migrated, and started on the target if it was running.
        record Moved(PlacementCandidate target) implements EvacuationDecision {}

        /// The instance should migrate but has no eligible target, so it is stopped in place.
        record Stranded() implements EvacuationDecision {}
    }

    /// What an evacuation does with an instance: `mode` of the request, or its own
    /// `cluster.evacuate`.
    enum InstanceEvacuationMode {
        AUTO("auto"),
        MIGRATE("migrate"),
        /// Behaves as [#MIGRATE], since running containers cannot be migrated.
        LIVE_MIGRATE("live-migrate"),
        /// The evacuation mode `refresh-migrate`. It is handled like `migrate`, which always copies
        /// a running container before stopping it.
        REFRESH_MIGRATE("refresh-migrate"),
        STOP("stop"),
        /// Behaves as [#STOP], since the runtime state of containers cannot be saved.
        STATEFUL_STOP("stateful-stop"),
        FORCE_STOP("force-stop");

        private final String word;

        InstanceEvacuationMode(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }

        boolean moves() {
            return this == MIGRATE || this == LIVE_MIGRATE || this == REFRESH_MIGRATE;
        }

        /// Parses a mode; the empty string means [#AUTO].
        ///
        /// @throws ApiException 400 if the mode is unknown
        static InstanceEvacuationMode of(String word) {
            return Arrays.stream(values())
                    .filter(mode -> mode.word.equals(word) || (word.isEmpty() && mode == AUTO))
                    .findFirst()
                    .orElseThrow(() ->
                            new ApiException(
                                    400,
                                    "Invalid value \"%s\" (not one of [%s])"
                                            .formatted(word, words())));
        }

        private static String words() {
            return Arrays.stream(values())
                    .map(InstanceEvacuationMode::word)
                    .collect(Collectors.joining(" "));
        }

        /// Resolves the mode for one instance. The requested mode overrides the instance's; if both
        /// are AUTO, a movable instance is migrated and any other is stopped.
        ///
        /// @param asked the mode requested for the whole evacuation
        /// @param own the instance's `cluster.evacuate`
        static InstanceEvacuationMode of(
                InstanceEvacuationMode asked, InstanceEvacuationMode own, boolean movable) {
            var wanted = asked == AUTO ? own : asked;
            if (wanted != AUTO) {
                return wanted;
            }
            return movable ? MIGRATE : STOP;
        }
    }

    /// Loads this member's instances with their power state, mobility and placement constraints.
    record EvacuatedInstances(ThisMember here, InstanceRunner power) {
        /// Returns this member's instances with what the evacuation plan needs to know about each.
        ///
        /// @param handled the ids of instances to skip
        List<EvacuatedInstance> of(Reader reader, Set<Long> handled) {
            var networks = ProjectNetworks.names(reader);
            return Instances.on(reader, here.id()).stream()
                    .filter(instance -> !handled.contains(instance.id()))
                    .map(instance -> resident(reader, instance, networks))
                    .toList();
        }

        private EvacuatedInstance resident(
                Reader reader, StoredInstance instance, Set<String> networks) {
            return new EvacuatedInstance(
                    instance,
                    power.power(instance).isUp(),
                    isMovable(reader, instance, networks) && !sharesMount(reader, instance),
                    need(reader, instance));
        }

        /// Returns whether an instance's devices are also available on other members.
        static boolean isMovable(Reader reader, StoredInstance instance, Set<String> networks) {
            var shared = SharedPools.names(reader);
            var local = new HashMap<>(instance.expandedDevices());
            local.values()
                    .removeIf(device ->
                            "disk".equals(device.get("type"))
                                    && shared.contains(device.getOrDefault("pool", "")));
            return DeviceMobility.of(local, networks);
        }

        /// Returns whether another running instance of this member uses a volume that the instance
        /// would have to take along.
        private boolean sharesMount(Reader reader, StoredInstance instance) {
            return Volumes.sharedOf(reader, instance).stream()
                    .filter(volume -> SharedPools.isExclusive(reader, volume.pool()))
                    .flatMap(volume -> Volumes.usersOn(reader, here.id(), volume).stream())
                    .anyMatch(other -> other.id() != instance.id() && other.wasUp());
        }

        static PlacementNeeds need(Reader reader, StoredInstance instance) {
            var group = instance.ownSetting(Instance.CLUSTER_GROUP);
            var project = Projects.known(reader, instance.project());
            return new PlacementNeeds(
                    group.isEmpty()
                            ? new PlacementTarget.Anywhere()
                            : new PlacementTarget.InGroup(group),
                    instance.own().architecture(),
                    PlacementService.allowedGroups(project),
                    Set.of(instance.member()));
        }

        /// An instance of a member that is to be evacuated.
        ///
        /// @param up whether it is up and needs stopping
        /// @param movable whether its devices are also available on other members
        /// @param need the constraints on its target member
        record EvacuatedInstance(
                StoredInstance instance, boolean up, boolean movable, PlacementNeeds need) {}

        /// Determines whether all devices of an instance are also available on other members.
        static final class DeviceMobility {
            private DeviceMobility() {}

            /// Returns whether every device of an instance is also available on other members.
            ///
            /// @param devices the configuration of each device, by device name
            /// @param networks the names of the networks that exist on all members
            static boolean of(Map<String, Map<String, String>> devices, Set<String> networks) {
                return devices.values().stream().allMatch(device -> isEverywhere(device, networks));
            }

            private static boolean isEverywhere(Map<String, String> device, Set<String> networks) {
                return switch (device.getOrDefault("type", "")) {
                    case "none", "tpm" -> true;
                    // Accepts only a disk without a source: the root disk migrates with the
                    // instance, but a disk with a source is a local volume or host path.
                    case "disk" -> device.getOrDefault("source", "").isEmpty();
                    case "nic" -> isEverywhereNic(device, networks);
                    default -> false;
                };
            }

            private static boolean isEverywhereNic(
                    Map<String, String> device, Set<String> networks) {
                return !device.getOrDefault("network", "").isEmpty()
                        || "p2p".equals(device.get("nictype"))
                        || networks.contains(device.getOrDefault("parent", ""));
            }
        }
    }
}
