package dev.pileus.desktop.definitions;

import dev.pileus.api.StorageVolume;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.cluster.EntitySource.Thing;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.PoolVolumes;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.history.History;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.HistorySubject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;

/// Caches the custom volumes read so far. The console's regular cluster state omits volumes, since
/// they are numerous and rarely needed.
final class KnownVolumes {
    private final ClusterContext context;
    private final ReadOnlyLongWrapper lastEvent = new ReadOnlyLongWrapper();
    private volatile Map<Entity.Volume, StorageVolume> known = Map.of();

    /// The change token from the last time that volumes were loaded for the search; a different
    /// token triggers a reload.
    private List<?> work = List.of();

    KnownVolumes(ClusterContext context, History history) {
        this.context = context;
        var changes = history.subscribe(this::hear);
        context.lifetime().atEnd(changes::close);
    }

    private void hear(HistoryEntry entry) {
        if (entry.subject().kind() == HistorySubject.Kind.VOLUME) {
            FxThread.run(() -> lastEvent.set(entry.number()));
        }
    }

    /// Returns the sequence number of the last history event that concerned a volume.
    ReadOnlyLongProperty lastEvent() {
        return lastEvent.getReadOnlyProperty();
    }

    /// Returns a change token, which differs whenever the set of volumes may have changed.
    List<?> work() {
        var image = context.image();
        return List.of(
                context.project(),
                image.definitions().pools(),
                lastEvent.get(),
                image.operations().stream().map(one -> one.id() + one.statusCode()).toList());
    }

    /// Returns the cached volumes for the search, and reloads them in the background if they may
    /// have changed.
    Stream<Thing> things() {
        readAfterWork();
        return known.keySet().stream()
                .map(volume ->
                        new Thing(volume, VolumeChange.place(volume.pool(), volume.location())));
    }

    Optional<StorageVolume> find(Subject volume) {
        return volume instanceof Entity.Volume name
                ? Optional.ofNullable(known.get(name))
                : Optional.empty();
    }

    private void readAfterWork() {
        var now = work();
        if (now.equals(work)) {
            return;
        }
        work = now;
        var pools = context.image().definitions().pools();
        context.start(
                "look for volumes",
                () -> {
                    pools.forEach(pool -> read(pool.name()));
                    return known;
                },
                _ -> context.shell().search().tellNews(),
                _ -> {});
    }

    /// Reads and caches a pool's custom volumes for the chosen project, or for all projects;
    /// blocks.
    List<StorageVolume> read(String pool) {
        var image = context.image();
        var shown = context.shell().projects();
        var home = home(image);
        var found = new LinkedHashMap<Entity.Volume, StorageVolume>();
        new PoolVolumes(context.server(), image)
                .custom(pool).stream()
                        .filter(volume ->
                                shown.shows(volume.project()) || volume.project().equals(home))
                        .forEach(volume -> found.put(entity(pool, volume), volume));
        remember(pool, found);
        return List.copyOf(found.values());
    }

    static Entity.Volume entity(String pool, StorageVolume volume) {
        return new Entity.Volume(pool, volume.project(), volume.name(), volume.location());
    }

    private synchronized void remember(String pool, Map<Entity.Volume, StorageVolume> found) {
        var all = new LinkedHashMap<>(known);
        all.keySet().removeIf(volume -> volume.pool().equals(pool));
        all.putAll(found);
        known = all;
    }

    /// Returns the project that holds the chosen project's volumes, according to
    /// `features.storage.volumes`.
    String home(ClusterImage image) {
        return image.definitions().home(context.project(), "features.storage.volumes");
    }
}
