package dev.pileus.model.join.data;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberRole;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Project;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.definitions.PoolVolumes;
import dev.pileus.model.join.server.OwnKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// Reads the [MemberRecords] of a dead member from its cluster, or those of a standalone server
/// from itself.
public final class RecordReader {
    private final ServerApi server;
    private final ClusterImage image;

    /// Empty for a standalone server.
    private final String member;

    private final DatabaseRecords database;

    private RecordReader(ServerApi server, ClusterImage image, String member) {
        this.server = server;
        this.image = image;
        this.member = member;
        database = new DatabaseRecords(server, member.isEmpty() ? "none" : member);
    }

    /// Reads a member's records; blocks. The console's own marks are about the old host, and are
    /// left out.
    public static MemberRecords ofMember(
            ServerApi cluster, ClusterImage image, ClusterMember member) {
        var config = new HashMap<>(member.config());
        config.remove(OwnWork.LEFT_OUT);
        config.remove(WorkRecord.KEY);
        var roles = member.roles().stream().filter(role -> !isDatabaseRole(role)).toList();
        var placement =
                new MemberUpdate(
                        roles,
                        member.failureDomain(),
                        member.description(),
                        config,
                        member.groups());
        return new RecordReader(cluster, image, member.serverName()).read(member.url(), placement);
    }

    /// Reads a standalone server's records; blocks.
    public static MemberRecords ofServer(
            ServerApi server, ClusterImage image, MemberUpdate placement) {
        return new RecordReader(server, image, "").read("", placement);
    }

    /// Returns whether a role is one that only the cluster assigns.
    public static boolean isDatabaseRole(String role) {
        return MemberRole.votes(role) || role.equals(MemberRole.STANDBY);
    }

    private MemberRecords read(String address, MemberUpdate placement) {
        var keys =
                member.isEmpty()
                        ? Optional.of(askedKeys())
                        : database.keys().or(() -> Reads.attempt(this::askedKeys));
        var snapshots = database.snapshots();
        var items = new ArrayList<>(instances(snapshots.orElse(Map.of())));
        for (var pool : OwnKeys.pools(image)) {
            items.addAll(volumes(pool.name(), snapshots.orElse(Map.of())));
        }
        items.sort(Comparator.comparing(DataItem::id));
        return new MemberRecords(
                address,
                placement,
                keys.orElse(OwnKeys.NONE),
                keys.isPresent(),
                items,
                snapshots.isPresent(),
                forwards());
    }

    private OwnKeys askedKeys() {
        var keys = OwnKeys.NONE;
        for (var pool : OwnKeys.pools(image)) {
            keys =
                    keys.with(
                            OwnKeys.Owner.POOL,
                            pool.name(),
                            server.storagePools().getAt(member, pool.name()).config());
        }
        for (var network : OwnKeys.networks(image)) {
            keys =
                    keys.with(
                            OwnKeys.Owner.NETWORK,
                            network.name(),
                            server.networks()
                                    .getAt(network.project(), member, network.name())
                                    .config());
        }
        return keys;
    }

    private List<DataItem> instances(Map<List<String>, List<DataItem.Snapshot>> snapshots) {
        var powers = database.values(Instance.LAST_POWER);
        var stored = Reads.byKey(DataItem.KEPT_KEYS, database::values);
        var items = new ArrayList<DataItem>();
        for (var instance : member.isEmpty() ? image.instances() : image.instancesOn(member)) {
            var power =
                    powers.filter(_ -> !member.isEmpty())
                            .map(values ->
                                    power("RUNNING".equals(values.get(InstanceKey.of(instance)))))
                            .orElseGet(() -> listedPower(instance));
            items.add(
                    new DataItem(
                            DataItem.Type.INSTANCE,
                            instance.project(),
                            pool(instance),
                            instance.name(),
                            keptKeys(instance, stored),
                            power,
                            snapshots.getOrDefault(
                                    List.of(instance.project(), "", instance.name()), List.of()),
                            isDescribed(instance) ? instance.withState(null) : null,
                            null));
        }
        return items;
    }

    private static Map<String, String> keptKeys(
            Instance instance, Map<String, Map<InstanceKey, String>> stored) {
        var keys = new HashMap<String, String>();
        for (var key : DataItem.KEPT_KEYS) {
            keys.put(
                    key,
                    stored.getOrDefault(key, Map.of())
                            .getOrDefault(InstanceKey.of(instance), instance.volatileKey(key)));
        }
        keys.values().removeIf(String::isEmpty);
        return keys;
    }

    /// Incus and LXD list only the name and the type of a dead member's instance.
    private static boolean isDescribed(Instance instance) {
        return !instance.expandedDevices().isEmpty();
    }

    private DataItem.Power listedPower(Instance instance) {
        if (member.isEmpty()) {
            return power(instance.isUp());
        }
        return isDescribed(instance)
                ? power(instance.volatileKey(Instance.LAST_POWER).equals("RUNNING"))
                : DataItem.Power.UNKNOWN;
    }

    private static DataItem.Power power(boolean runs) {
        return runs ? DataItem.Power.RUNNING : DataItem.Power.STOPPED;
    }

    private String pool(Instance instance) {
        if (isDescribed(instance)) {
            return RootDisks.pool(instance);
        }
        var key = Optional.of(InstanceKey.of(instance));
        for (var pool : image.definitions().pools()) {
            if (pool.usedBy().stream().map(InstanceKey::ofUrl).anyMatch(key::equals)) {
                return pool.name();
            }
        }
        return "";
    }

    private List<DataItem> volumes(
            String pool, Map<List<String>, List<DataItem.Snapshot>> snapshots) {
        var items = new ArrayList<DataItem>();
        for (var volume : new PoolVolumes(server, image).all(pool)) {
            if (isHere(volume.location())) {
                boolean isBucket = volume.type().equals(StorageVolume.BUCKET);
                items.add(
                        new DataItem(
                                isBucket ? DataItem.Type.BUCKET : DataItem.Type.VOLUME,
                                volume.project(),
                                pool,
                                volume.name(),
                                Map.of(),
                                DataItem.Power.STOPPED,
                                snapshots.getOrDefault(
                                        List.of(volume.project(), pool, volume.name()), List.of()),
                                null,
                                isBucket ? null : withSortedUsers(volume)));
            }
        }
        return items;
    }

    /// Servers list the users in any order, so two readings would differ.
    private static StorageVolume withSortedUsers(StorageVolume volume) {
        return new StorageVolume(
                volume.config(),
                volume.description(),
                volume.name(),
                volume.type(),
                volume.usedBy().stream().sorted().toList(),
                volume.location(),
                volume.contentType(),
                volume.project(),
                volume.createdAt());
    }

    private List<MemberRecords.Forward> forwards() {
        var forwards = new ArrayList<MemberRecords.Forward>();
        for (var network : OwnKeys.networks(image)) {
            if (network.type().equals("bridge") && image.capabilities().networks().hasForwards()) {
                server
                        .collections()
                        .list(
                                List.of("networks", network.name(), "forwards"),
                                Project.DEFAULT,
                                ObjectNode.class)
                        .stream()
                        .filter(entry -> isHere(entry.path("location").asString("")))
                        .map(entry ->
                                entry.retain("listen_address", "description", "config", "ports"))
                        .forEach(entry ->
                                forwards.add(new MemberRecords.Forward(network.name(), entry)));
            }
        }
        return forwards;
    }

    private boolean isHere(String location) {
        return member.isEmpty() || location.equals(member);
    }
}
