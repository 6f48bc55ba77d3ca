package dev.pileus.model.definitions;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.ties.RootDisks;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the snapshots that must go before an older one can be restored.
///
/// @param volume a custom volume, or the root volume of an instance
/// @param type `custom`, or the instance's type
public record LaterSnapshots(
        Entity.Volume volume, String type, String snapshot, Capabilities capabilities)
        implements Need<LaterSnapshots.Found> {

    /// The snapshots in the way of a restore.
    ///
    /// @param newest when the last was taken, which reveals a new snapshot under an old name
    /// @param key the setting that lets the server delete them
    /// @param deleted whether that setting is on
    /// @param devices those of the snapshot to restore; empty for a custom volume
    public record Found(
            List<String> names,
            Instant newest,
            String key,
            boolean deleted,
            Map<String, Map<String, String>> devices) {
        static final Found NONE = new Found(List.of(), Instant.EPOCH, "", false, Map.of());
    }

    /// Returns the need of a volume's restore; empty if the pool keeps all snapshots.
    public static Optional<LaterSnapshots> of(
            Entity.Volume volume, String snapshot, ClusterImage image) {
        return of(volume, StorageVolume.CUSTOM, snapshot, image);
    }

    /// Returns the need of an instance's restore; empty if the pool keeps all snapshots.
    public static Optional<LaterSnapshots> of(
            InstanceKey instance, String snapshot, ClusterImage image) {
        return image.instance(instance)
                .flatMap(found -> of(root(found), found.type(), snapshot, image));
    }

    private static Optional<LaterSnapshots> of(
            Entity.Volume volume, String type, String snapshot, ClusterImage image) {
        return Optional.of(new LaterSnapshots(volume, type, snapshot, image.capabilities()))
                .filter(later -> later.mayApply(image));
    }

    private static Entity.Volume root(Instance instance) {
        var member = instance.location().equals("none") ? "" : instance.location();
        return new Entity.Volume(
                RootDisks.pool(instance), instance.project(), instance.name(), member);
    }

    private boolean mayApply(ClusterImage image) {
        return image.definitions()
                .pool(volume.pool())
                .map(pool -> capabilities.storage().restoresNewestOnly(pool.driver()))
                .orElse(!volume.pool().isEmpty() && !image.isCurrent(Part.POOLS));
    }

    @Override
    public Found read(Sources sources, ClusterImage image) {
        return read(sources.connection().api());
    }

    public Found read(ServerApi server) {
        var pool = server.storagePools().get(volume.pool()).value();
        if (!capabilities.storage().restoresNewestOnly(pool.driver())) {
            return Found.NONE;
        }
        var ofInstance = isCustom() ? List.<InstanceSnapshot>of() : instanceSnapshots(server);
        var all =
                isCustom()
                        ? volumeSnapshots(server)
                        : ofInstance.stream().map(InstanceSnapshot::name).toList();
        int index = all.indexOf(snapshot);
        if (index < 0 || index == all.size() - 1) {
            return Found.NONE;
        }
        var config = get(server).config();
        if (pool.driver().equals("lvmcluster") && !"qcow2".equals(config.get("block.type"))) {
            return Found.NONE;
        }
        var key = pool.driver() + ".remove_snapshots";
        return new Found(
                all.subList(index + 1, all.size()),
                isCustom()
                        ? get(server, "snapshots", all.getLast()).createdAt()
                        : ofInstance.getLast().createdAt(),
                key,
                Flags.isOn(
                        config.getOrDefault(key, pool.config().getOrDefault("volume." + key, ""))),
                isCustom() ? Map.of() : ofInstance.get(index).expandedDevices());
    }

    public boolean isCustom() {
        return type.equals(StorageVolume.CUSTOM);
    }

    private List<InstanceSnapshot> instanceSnapshots(ServerApi server) {
        return server.instances().snapshots(volume.project(), volume.name()).stream()
                .sorted(Comparator.comparing(InstanceSnapshot::createdAt))
                .toList();
    }

    /// Servers list these in the order of their creation.
    private List<String> volumeSnapshots(ServerApi server) {
        var named = VolumeChange.fresh(volume.project(), volume.name(), "", "");
        return server.volumes().snapshots(volume.pool(), named.on(volume.location()));
    }

    private StorageVolume get(ServerApi server, String... below) {
        var own = Stream.of("storage-pools", volume.pool(), "volumes", type, volume.name());
        var path = Stream.concat(own, Stream.of(below)).toList();
        return server.collections()
                .at(volume.location())
                .get(path, volume.project(), StorageVolume.class)
                .value();
    }
}
