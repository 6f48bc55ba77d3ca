package dev.pileus.model.forecast.start;

import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.cluster.ties.LocalVolume;
import dev.pileus.model.forecast.start.Arrival.Device;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the volumes of local pools that an instance needs and its target lacks. A volume of the
/// same name on the target satisfies the server, but holds other data.
final class AttachedVolumeCheck implements StartCheck {

    private final ClusterImage image;
    private final Set<AttachedVolume> carried;
    private final Map<String, Set<LocalVolume>> byPool = new HashMap<>();

    /// Creates the check.
    ///
    /// @param carried the volumes that go with their instances
    AttachedVolumeCheck(ClusterImage image, Set<AttachedVolume> carried) {
        this.image = image;
        this.carried = carried;
    }

    @Override
    public boolean coversCopy() {
        return image.capabilities().instances().checksVolumesBeforeMove();
    }

    @Override
    public boolean concerns(Arrival arrival) {
        return arrival.devices("disk").anyMatch(disk -> !disk.migrates());
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return arrival.devices("disk")
                .filter(disk -> arrival.moves() && !disk.migrates())
                .flatMap(disk -> check(arrival, disk).stream());
    }

    private Optional<Cause> check(Arrival arrival, Device disk) {
        var name = disk.get("pool") + "/" + volume(disk);
        var missing = Cause.certain(Hazard.MISSING_VOLUME, name);
        var project =
                image.definitions().home(arrival.instance().project(), "features.storage.volumes");
        return image.definitions()
                .pool(disk.get("pool"))
                .filter(pool ->
                        !carried.contains(new AttachedVolume(pool.name(), project, volume(disk))))
                .filter(pool -> !image.capabilities().storage().isShared(pool))
                .flatMap(pool ->
                        volumes(pool)
                                        .contains(
                                                new LocalVolume(
                                                        project, volume(disk), arrival.target()))
                                ? Optional.of(Cause.certain(Hazard.OTHER_VOLUME, name).inService())
                                        .filter(_ -> !arrival.isHome())
                                : Optional.of(coversCopy() ? missing.duringCopy() : missing));
    }

    private Set<LocalVolume> volumes(StoragePool pool) {
        return byPool.computeIfAbsent(pool.name(), _ -> Set.copyOf(LocalVolume.in(pool)));
    }

    /// Returns the volume's name, without the path inside it that a source may add.
    private static String volume(Device disk) {
        return disk.get("source").split("/", -1)[0];
    }
}
