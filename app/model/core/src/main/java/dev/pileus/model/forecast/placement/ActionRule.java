package dev.pileus.model.forecast.placement;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.ServerRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Decides the evacuation action of an instance as the servers do: by the request's mode, else by
/// the instance's `cluster.evacuate`; else it migrates, unless a device is local to the member.
///
/// @param definitions the known pools and networks; for a disk on any other pool the action is
///   uncertain
public record ActionRule(
        ServerRules rules,
        ClusterDefinitions definitions,
        Capabilities capabilities,
        List<Instance> instances) {
    public static final String STATEFUL_MIGRATION = "migration.stateful";

    private static final String AUTO = "auto";

    /// Sources of the disks that the server generates on every member.
    private static final Set<String> SPECIAL_SOURCES =
            Set.of("cloud-init:config", "agent:config", "tmpfs:", "tmpfs-overlay:");

    public ActionRule(ClusterImage image) {
        this(
                ServerRules.of(image.server()),
                image.definitions(),
                Capabilities.of(image.server()),
                image.instances());
    }

    public record Decision(EvacuationAction action, Reason why) {}

    /// Returns the server's own decision.
    public Decision decide(Instance instance, EvacuationMode mode) {
        return decide(instance, mode, instance.expandedDevices());
    }

    /// Returns the decision for a move that takes the instance's local volumes along.
    public Decision decideWithVolumes(Instance instance, EvacuationMode mode) {
        return decide(instance, mode, withoutOwnVolumes(instance));
    }

    /// Returns the devices of an instance, except for the volumes that can go with it.
    Map<String, Map<String, String>> withoutOwnVolumes(Instance instance) {
        var devices = new HashMap<>(instance.expandedDevices());
        devices.values().removeIf(AttachedVolume::isDependent);
        devices.keySet()
                .removeAll(AttachedVolume.movable(instance, definitions, capabilities).keySet());
        return devices;
    }

    private Decision decide(
            Instance instance, EvacuationMode mode, Map<String, Map<String, String>> devices) {
        if (mode != EvacuationMode.AUTOMATIC) {
            return new Decision(possible(instance, mode.word()), new Reason.RequestedMode(mode));
        }
        if (!decidesByDevices(instance)) {
            var setting = instance.setting(Instance.EVACUATE);
            return new Decision(possible(instance, setting), new Reason.OwnSetting(setting));
        }
        var tie = ties(instance, devices).findFirst();
        if (tie.isPresent()) {
            return new Decision(EvacuationAction.STOP, tie.get());
        }
        boolean live =
                instance.isVirtualMachine()
                        && instance.isUp()
                        && Flags.isOn(instance.setting(STATEFUL_MIGRATION));
        return live
                ? new Decision(EvacuationAction.LIVE_MIGRATE, new Reason.StatefulMigration())
                : new Decision(EvacuationAction.MIGRATE, new Reason.Automatic());
    }

    /// Returns the first device, by name, that ties an instance to its member.
    Optional<Reason> firstTie(Instance instance) {
        return ties(instance, instance.expandedDevices()).findFirst();
    }

    /// Returns those of the given devices that tie an instance to its member, sorted by name.
    Stream<Reason> ties(Instance instance, Map<String, Map<String, String>> devices) {
        return new TreeMap<>(devices)
                .entrySet().stream()
                        .flatMap(device ->
                                tie(instance.project(), device.getKey(), device.getValue())
                                        .or(() ->
                                                volumeInUse(
                                                        instance,
                                                        device.getKey(),
                                                        device.getValue()))
                                        .stream());
    }

    /// Returns whether evacuating or restoring this instance crashes the daemon. The request's mode
    /// makes no difference, because the daemon inspects the devices first.
    public boolean crashes(Instance instance) {
        return rules.fallsOverHostDisks()
                && decidesByDevices(instance)
                && instance.expandedDevices().values().stream().anyMatch(ActionRule::hasNoPool);
    }

    private static boolean decidesByDevices(Instance instance) {
        var setting = instance.setting(Instance.EVACUATE);
        return setting.isEmpty() || setting.equals(AUTO);
    }

    private static boolean hasNoPool(Map<String, String> device) {
        return text(device, "type").equals("disk")
                && !text(device, "path").equals("/")
                && text(device, "pool").isEmpty();
    }

    /// Maps an action name to the effective action. A stopped instance is migrated cold; a name
    /// that the server accepts but does not know results in a plain stop.
    private static EvacuationAction possible(Instance instance, String word) {
        for (var action : EvacuationAction.values()) {
            if (action.word().equals(word)) {
                return action.moves() && !instance.isUp() ? EvacuationAction.MIGRATE : action;
            }
        }
        return EvacuationAction.STOP;
    }

    private Optional<Reason> tie(String project, String name, Map<String, String> device) {
        var type = text(device, "type");
        return switch (type) {
            case "none", "tpm" -> Optional.empty();
            case "disk" -> diskTie(name, device);
            case "nic" -> nicTie(project, name, device);
            default -> tied(name, type, Reason.Tie.HARDWARE);
        };
    }

    private Optional<Reason> volumeInUse(Instance instance, String name, Map<String, String> disk) {
        if (text(disk, "source").isEmpty()
                || definitions
                        .pool(text(disk, "pool"))
                        .filter(capabilities.storage()::keepsVolumeUsersTogether)
                        .isEmpty()) {
            return Optional.empty();
        }
        var volume = volume(instance, disk);
        boolean used =
                instances.stream()
                        .filter(other ->
                                other.isUp() && other.location().equals(instance.location()))
                        .filter(other -> !InstanceKey.of(other).equals(InstanceKey.of(instance)))
                        .anyMatch(other ->
                                other.expandedDevices().values().stream()
                                        .anyMatch(device -> volume(other, device).equals(volume)));
        return used ? tied(name, "disk", Reason.Tie.VOLUME_IN_USE) : Optional.empty();
    }

    /// Returns the pool, project and name of the volume that a device names.
    private List<String> volume(Instance instance, Map<String, String> device) {
        return List.of(
                text(device, "pool"),
                definitions.home(instance.project(), "features.storage.volumes"),
                text(device, "source").split("/", -1)[0]);
    }

    private Optional<Reason> nicTie(String project, String name, Map<String, String> nic) {
        var network = text(nic, "network");
        if (network.isEmpty()) {
            boolean managed =
                    text(nic, "nictype").equals("bridged")
                            && definitions
                                    .network(Project.DEFAULT, text(nic, "parent"))
                                    .isPresent();
            return managed ? Optional.empty() : tied(name, "nic", Reason.Tie.UNMANAGED_NETWORK);
        }
        boolean physical =
                definitions
                        .network(definitions.home(project, "features.networks"), network)
                        .filter(one -> one.type().equals("physical"))
                        .isPresent();
        return physical && !rules.movesPhysicalNics()
                ? tied(name, "nic", Reason.Tie.HARDWARE)
                : Optional.empty();
    }

    private Optional<Reason> diskTie(String name, Map<String, String> disk) {
        boolean special = SPECIAL_SOURCES.contains(text(disk, "source"));
        if (text(disk, "path").equals("/") || (special && rules.movesSpecialDisks())) {
            return Optional.empty();
        }
        var pool = text(disk, "pool");
        var known = definitions.pool(pool);
        if (known.isPresent()) {
            return capabilities.storage().isShared(known.get())
                    ? Optional.empty()
                    : tied(name, "disk", Reason.Tie.LOCAL_VOLUME);
        }
        return pool.isEmpty()
                ? tied(name, "disk", Reason.Tie.HOST_PATH)
                : Optional.of(new Reason.DiskMayMove(name, pool));
    }

    private static Optional<Reason> tied(String name, String type, Reason.Tie tie) {
        return Optional.of(new Reason.DeviceCannotMove(name, type, tie));
    }

    private static String text(Map<String, String> device, String key) {
        return device.getOrDefault(key, "");
    }

    /// What an evacuation does with one instance.
    public enum EvacuationAction {
        MIGRATE("migrate"),
        LIVE_MIGRATE("live-migrate"),
        /// Copies the instance while it runs, and stops it only for the final incremental copy.
        REFRESH_MIGRATE("refresh-migrate"),
        STOP("stop"),
        STATEFUL_STOP("stateful-stop"),
        FORCE_STOP("force-stop");

        private final String word;

        EvacuationAction(String word) {
            this.word = word;
        }

        /// Returns the action's value in `cluster.evacuate`.
        public String word() {
            return word;
        }

        /// Returns whether the instance leaves the member, provided that a target exists.
        public boolean moves() {
            return this == MIGRATE || this == LIVE_MIGRATE || this == REFRESH_MIGRATE;
        }
    }
}
