package dev.pileus.model.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.api.StoragePool;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.power.MarkedStop.Purpose;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.MeasuredUsage;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Moves the root disk of an instance and its snapshots to another pool of the same member.
public record PoolMove(String pool, MoveLosses losses) implements DiskOperation {
    private static final Set<String> WITHOUT_ROOT_DISKS = Set.of("cephfs", "cephobject");
    private static final double NEARLY_FULL = 0.9;

    /// Returns the other pools that can hold an instance.
    public static List<String> targets(ClusterImage cluster, Instance instance) {
        return cluster.definitions().pools().stream()
                .filter(one -> one.status().equals(StoragePool.CREATED))
                .filter(one -> !WITHOUT_ROOT_DISKS.contains(one.driver()))
                .map(StoragePool::name)
                .filter(name -> !name.equals(RootDisks.pool(instance)))
                .toList();
    }

    public CopyPlan plan(InstanceKey instance, ClusterImage cluster, String remote) {
        var draft =
                new CopyDraft(cluster, remote, instance, "copies.pool.", instance.title(), pool);
        var name = draft.commands.named(instance.name());
        var command =
                draft.commands
                        .command("move")
                        .arguments(name, name)
                        .flag("--storage", pool)
                        .project(instance.project());
        return draft.complete(found -> {
            var state = new Availability.Lookup(cluster).ofPool(found.location(), pool);
            draft.refuseIf(
                    !cluster.capabilities().instances().movesBetweenPools(),
                    "copies.pool.unsupported");
            draft.refuseIf(
                    !targets(cluster, found).contains(pool)
                            || state == Availability.State.UNAVAILABLE
                            || state == Availability.State.MISSING,
                    "copies.pool.unfit",
                    pool);
            draft.requireInService(found.location());
            losses.addToPoolMove(draft, found);
            RsyncLosses.toPool(cluster, found, pool).ifPresent(draft::affects);
            draft.whileStopped(found, this, command.line(), instance);
            draft.warnIf(
                    cluster.members().size() > 1
                            && isShared(cluster, RootDisks.pool(found))
                            && !isShared(cluster, pool),
                    "copies.pool.local",
                    pool,
                    found.location());
            draft.add(room(cluster, found));
        });
    }

    /// Never says that the space suffices: servers do not report what a copy with snapshots takes.
    private Remark room(ClusterImage cluster, Instance instance) {
        long size = MeasuredUsage.of(cluster, instance).rootDisk();
        return cluster.member(instance.location())
                        .flatMap(MemberImage::load)
                        .map(load -> load.pools().get(pool))
                        .filter(usage -> usage.total() > 0)
                        .map(usage ->
                                usage.total() - usage.used() <= size
                                        || usage.used() > usage.total() * NEARLY_FULL)
                        .orElse(false)
                ? Remark.caution("copies.pool.full", pool)
                : Remark.neutral("copies.pool.room", pool);
    }

    private static boolean isShared(ClusterImage cluster, String name) {
        return cluster.definitions()
                .pool(name)
                .filter(cluster.capabilities().storage()::isShared)
                .isPresent();
    }

    @Override
    public void check(ServerApi server, Instance now) {
        if (RootDisks.pool(now).equals(pool)) {
            throw OfflineTask.changed(now);
        }
        losses.check(server, now);
    }

    @Override
    public List<Postcondition> postconditions(InstanceKey instance) {
        return List.of(
                StoredObjects.instance(instance, one -> Map.of("pool", RootDisks.pool(one)))
                        .has(Map.of("pool", pool)));
    }

    @Override
    public Purpose purpose() {
        return Purpose.of(Work.MOVE);
    }

    @Override
    public Accepted begin(ServerApi server, InstanceKey instance) {
        return server.instances().moveToPool(instance.project(), instance.name(), pool);
    }
}
