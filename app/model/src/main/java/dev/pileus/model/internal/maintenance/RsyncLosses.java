package dev.pileus.model.internal.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.api.StoragePool;
import dev.pileus.model.internal.effect.Affected;
import dev.pileus.model.internal.effect.Effect;
import dev.pileus.model.internal.server.InternalCapabilities;
import dev.pileus.model.internal.ties.RootDisks;
import dev.pileus.model.plan.Destination;
import dev.pileus.model.plan.InstanceForecast;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the containers that a server moves with rsync, which splits hard links and drops ACLs.
public final class RsyncLosses {
    /// The drivers that send their own stream to a pool of the same driver.
    public static final Set<String> STREAMING = Set.of("btrfs", "zfs", "ceph");

    public static final Remark CAUTION = Remark.caution("transfer.move.rsync");

    private RsyncLosses() {}

    /// Returns the effect of an evacuation on an instance that may leave its member.
    public static Optional<Effect> of(ClusterImage image, InstanceForecast forecast) {
        var destination = forecast.destination();
        boolean leaves =
                !destination.targets().isEmpty()
                        || destination instanceof Destination.NotPredictable;
        return leaves ? betweenMembers(image, forecast.key()) : Optional.empty();
    }

    /// Returns the effect of a move to another member, which copies nothing on a shared pool.
    public static Optional<Effect> betweenMembers(ClusterImage image, InstanceKey key) {
        return image.instance(key)
                .filter(RootDisks.shared(image).negate())
                .flatMap(instance -> toPool(image, instance, RootDisks.pool(instance)));
    }

    /// Returns the effect of sending a root disk to a pool. A driver that is unknown may use rsync.
    public static Optional<Effect> toPool(ClusterImage image, Instance instance, String pool) {
        var from = image.definitions().pool(RootDisks.pool(instance)).map(StoragePool::driver);
        var to = image.definitions().pool(pool).map(StoragePool::driver);
        boolean streams = from.equals(to) && from.filter(STREAMING::contains).isPresent();
        if (streams
                || pool.isEmpty()
                || instance.isVirtualMachine()
                || !new InternalCapabilities(image.server()).migratesWithRsync()) {
            return Optional.empty();
        }
        return Optional.of(of(Affected.of(InstanceKey.of(instance))));
    }

    /// Returns the effect on a container that is known to be sent with rsync.
    public static Effect of(Affected container) {
        return Effect.of(Effect.Kind.DATA_CHANGED, container, "plan.effect.rsync")
                .certainIf(false)
                .withGrounds(List.of(Remark.caution("plan.effect.rsync.why"), CAUTION));
    }
}
