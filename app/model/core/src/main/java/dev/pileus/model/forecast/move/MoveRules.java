package dev.pileus.model.forecast.move;

import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.cluster.ties.VolumeGroup;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.move.MoveMethod.LinksAndAcls;
import dev.pileus.model.forecast.move.MoveMethod.Why;
import dev.pileus.model.forecast.move.PlannedMove.Part;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Chooses how instances and their local volumes move; asks no server.
public final class MoveRules {
    private final ClusterImage image;
    private final Capabilities capabilities;
    private final EvacuationMode mode;
    private final Occasion occasion;
    private final Predicate<Instance> shared;

    /// What a move is part of.
    public enum Occasion {
        /// A drag, or Balance.
        MOVE,
        EVACUATION,
        RESTORE
    }

    /// Creates the rules for the moves of one plan.
    ///
    /// @param mode automatic unless the user has chosen one for an evacuation
    public MoveRules(ClusterImage image, Occasion occasion, EvacuationMode mode) {
        this.image = image;
        this.capabilities = image.capabilities();
        this.occasion = occasion;
        this.mode = mode;
        this.shared = RootDisks.shared(image);
    }

    /// Returns whether the user has asked for the server's plain migration.
    public boolean isToldToMigrate(Instance instance) {
        var word =
                mode == EvacuationMode.AUTOMATIC
                        ? instance.setting(Instance.EVACUATE)
                        : mode.word();
        return word.equals(EvacuationAction.MIGRATE.word());
    }

    /// Plans the move of a group.
    ///
    /// @param live tells which running instances migrate live; none does beside a local volume
    /// @param starts tells which stopped instances are started on the target
    public PlannedMove plan(
            VolumeGroup group,
            String target,
            Predicate<Instance> live,
            Predicate<Instance> starts) {
        var parts = new ArrayList<Part>();
        for (var instance : group.instances()) {
            boolean migrates = instance.isUp() && group.volumes().isEmpty() && live.test(instance);
            var why = migrates || shared.test(instance) ? Why.NONE : why(instance, group);
            parts.add(
                    new Part(
                            InstanceKey.of(instance),
                            migrates ? MoveMethod.LIVE : method(instance, why),
                            why,
                            links(instance),
                            isToldToMigrate(instance),
                            instance.isUp(),
                            !instance.isUp() && starts.test(instance),
                            ShutdownLimit.forMove(instance),
                            keys(instance, target, !group.volumes().isEmpty())));
        }
        var volumes = group.volumes().stream().map(volume -> plan(volume, group)).toList();
        var from = group.instances().getFirst().location();
        return new PlannedMove(
                from, target, parts, volumes, ApartRules.services(image, group.keys()), false);
    }

    private MoveMethod method(Instance instance, Why why) {
        if (shared.test(instance)) {
            return MoveMethod.HANDOVER;
        }
        boolean first = instance.isUp() && (why == Why.NONE || why == Why.SERVER);
        return first ? MoveMethod.COPY_FIRST : MoveMethod.STOP_FIRST;
    }

    private Why why(Instance instance, VolumeGroup group) {
        if (instance.isUp()
                && group.volumes().isEmpty()
                && capabilities.instances().movesRunningContainers()) {
            return Why.SERVER;
        }
        var irreplaceable = irreplaceable(instance);
        if (irreplaceable != Why.NONE) {
            return irreplaceable;
        }
        if (usesRsync(RootDisks.pool(instance))) {
            return Why.DRIVER;
        }
        if (isToldToMigrate(instance)) {
            return Why.SETTING;
        }
        return ScriptletSetup.saved(image).isSet() ? Why.SCRIPTLET : Why.NONE;
    }

    /// Returns why a copy that takes the instance's name would not equal it.
    private Why irreplaceable(Instance instance) {
        var devices = instance.expandedDevices().values();
        if (ProjectRules.of(image, instance.project()).isConfined()) {
            return Why.PROJECT;
        }
        if (capabilities.access().delegatesRights()) {
            return Why.RIGHTS;
        }
        if (devices.stream().anyMatch(AttachedVolume::isDependent)) {
            return Why.DEPENDENT;
        }
        return devices.stream().anyMatch(device -> isOnOvn(instance, device)) ? Why.OVN : Why.NONE;
    }

    /// Counts a network that the image lacks as one of OVN.
    private boolean isOnOvn(Instance instance, Map<String, String> device) {
        var name = device.getOrDefault("network", "");
        var definitions = image.definitions();
        return !name.isEmpty()
                && definitions
                        .network(definitions.home(instance.project(), "features.networks"), name)
                        .or(() -> definitions.network(Project.DEFAULT, name))
                        .filter(network -> !network.type().equals("ovn"))
                        .isEmpty();
    }

    private LinksAndAcls links(Instance instance) {
        if (instance.isVirtualMachine()
                || shared.test(instance)
                || !usesRsync(RootDisks.pool(instance))) {
            return LinksAndAcls.KEPT;
        }
        boolean shifted = instance.volatileKey("volatile.last_state.idmap").contains("{");
        boolean archives =
                irreplaceable(instance) == Why.NONE
                        && (!shifted || capabilities.archives().exportsShiftedAcls());
        return archives ? LinksAndAcls.ARCHIVED : unkept(List.of(instance));
    }

    private LinksAndAcls unkept(List<Instance> instances) {
        return instances.stream().allMatch(this::isToldToMigrate)
                ? LinksAndAcls.LOST
                : LinksAndAcls.REFUSED;
    }

    private PlannedMove.Volume plan(AttachedVolume volume, VolumeGroup group) {
        var project = ProjectRules.of(image, volume.project());
        if (usesRsync(volume.pool())) {
            var links = project.blocksExports() ? unkept(group.instances()) : LinksAndAcls.ARCHIVED;
            return new PlannedMove.Volume(volume, MoveMethod.STOP_FIRST, links);
        }
        boolean first =
                !project.isRestricted() && group.instances().stream().anyMatch(Instance::isUp);
        var method = first ? MoveMethod.COPY_FIRST : MoveMethod.STOP_FIRST;
        return new PlannedMove.Volume(volume, method, LinksAndAcls.KEPT);
    }

    private boolean usesRsync(String pool) {
        var driver = image.definitions().pool(pool).map(StoragePool::driver).orElse("");
        return capabilities.storage().sendsWithRsync(driver);
    }

    /// Returns the origin and the cluster group that an instance has on its target.
    private Map<String, String> keys(Instance instance, String target, boolean withVolumes) {
        boolean setsVolatile =
                !ProjectRules.of(image, instance.project())
                        .dropsVolatileKeys(ProjectRules.lowLevelKey(instance));
        var keys = new HashMap<String, String>();
        var earlier = Origins.of(instance);
        boolean leavesHome = occasion == Occasion.EVACUATION && !Origins.isAway(instance);
        var origin = leavesHome ? instance.location() : earlier;
        if (!origin.isEmpty()) {
            boolean byServer =
                    !withVolumes && (leavesHome ? setsVolatile : Origins.isKnownToServer(instance));
            var value = origin.equals(target) ? "" : origin;
            keys.put(Instance.EVACUATE_ORIGIN, byServer ? value : "");
            keys.put(Origins.OWN_KEY, byServer ? "" : value);
        }
        var group = instance.volatileKey(Instance.CLUSTER_GROUP);
        if (!group.isEmpty() && setsVolatile) {
            // LXD erases the key in a move to a named member, but not in its own evacuation.
            boolean fits =
                    image.member(target).stream()
                            .anyMatch(member -> member.member().groups().contains(group));
            keys.put(Instance.CLUSTER_GROUP, fits || occasion != Occasion.MOVE ? group : "");
        }
        return keys;
    }
}
