package dev.pileus.model.definitions;

import dev.pileus.api.Instance;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.server.StorageCapabilities;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.text.Remark;
import java.util.Optional;

/// Finds the containers and volumes that a server moves with rsync, which splits hard links and
/// drops ACLs.
public final class RsyncLosses {

    private RsyncLosses() {}

    /// Returns the effect of an evacuation on an instance. One that the console moves itself keeps
    /// its files, unless nothing can and the user has asked for the migration.
    public static Optional<Effect> of(
            ClusterImage image, EvacuationForecast evacuation, InstanceForecast forecast) {
        var destination = forecast.destination();
        boolean leaves =
                !destination.targets().isEmpty()
                        || destination instanceof Destination.NotPredictable;
        return leaves ? of(image, evacuation, forecast.key()) : Optional.empty();
    }

    /// Returns the effect on an instance that an evacuation or a restore moves.
    public static Optional<Effect> of(
            ClusterImage image, MaintenanceForecast forecast, InstanceKey key) {
        return forecast.move(key).map(move -> of(move, key)).orElseGet(() -> byServer(image, key));
    }

    /// Returns the effect of the console's own move on one of its instances.
    public static Optional<Effect> of(PlannedMove move, InstanceKey key) {
        return Optional.of(of(Affected.of(key)))
                .filter(_ -> move.treats(key, MoveMethod.LinksAndAcls.LOST));
    }

    /// Returns the effect of the server's move to another member, which copies nothing on a shared
    /// pool.
    private static Optional<Effect> byServer(ClusterImage image, InstanceKey key) {
        return image.instance(key)
                .filter(RootDisks.shared(image).negate())
                .flatMap(instance -> toPool(image, instance, RootDisks.pool(instance)));
    }

    /// Returns the effect of sending a root disk to a pool. A driver that is unknown may use rsync.
    public static Optional<Effect> toPool(ClusterImage image, Instance instance, String pool) {
        var from = image.definitions().pool(RootDisks.pool(instance)).map(StoragePool::driver);
        var to = image.definitions().pool(pool).map(StoragePool::driver);
        boolean streams =
                from.equals(to) && from.filter(StorageCapabilities.STREAMING::contains).isPresent();
        if (streams
                || pool.isEmpty()
                || instance.isVirtualMachine()
                || !image.capabilities().instances().migratesWithRsync()) {
            return Optional.empty();
        }
        return Optional.of(of(Affected.of(InstanceKey.of(instance))));
    }

    /// Returns the effect of moving a custom volume to another member.
    public static Optional<Effect> ofVolume(ClusterImage image, String pool, StorageVolume volume) {
        boolean keeps =
                image.definitions()
                                .pool(pool)
                                .map(StoragePool::driver)
                                .filter(StorageCapabilities.STREAMING::contains)
                                .isPresent()
                        || !volume.contentType().equals(StorageVolume.FILESYSTEM)
                        || !image.capabilities().instances().migratesWithRsync();
        return keeps
                ? Optional.empty()
                : Optional.of(of(Affected.of(DataIdentity.of(pool, volume))));
    }

    /// Returns the effect on a container or volume that is known to be sent with rsync.
    public static Effect of(Affected subject) {
        return unexplained(subject).withBackground(Remark.caution("plan.effect.rsync.why"));
    }

    /// Returns that effect for a plan with its own explanation.
    public static Effect unexplained(Affected subject) {
        return Effect.of(Effect.Kind.DATA_CHANGED, subject, "plan.effect.rsync").certainIf(false);
    }
}
