package dev.pileus.runtime.storage.labels;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maps the names of one pool's volumes and snapshots to its storage objects: ZFS datasets or LVM
/// logical volumes. Thread-safe.
///
/// Objects keep their random IDs for life. Renaming, restoring and deleting each take effect by
/// changing one [Label], so a crash leaves the old state or the new one. An object is destroyed
/// only after it has been labelled as unused. The labels are cached until a command fails or
/// [#tidy] runs.
public final class Catalog {
    private static final Logger LOG = LoggerFactory.getLogger(Catalog.class);

    private final LabelStore store;
    private final Supplier<String> ids;
    private final Set<String> workingCopies = new HashSet<>();
    private @Nullable Map<String, Label> cache;

    private record Entry<T extends Label>(String id, T label) {}

    /// Creates the catalog without accessing the host.
    ///
    /// @param ids gives unique IDs of letters and digits
    public Catalog(LabelStore store, Supplier<String> ids) {
        this.store = store;
        this.ids = ids;
    }

    /// Returns the names of the volumes of a kind, each with those of its snapshots.
    public synchronized Map<String, List<String>> list(VolumeName.Kind kind) {
        var snapshots = new HashMap<String, List<String>>();
        for (var entry : valid(Label.Snapshot.class)) {
            snapshots
                    .computeIfAbsent(entry.label().volumeId(), _ -> new ArrayList<>())
                    .add(entry.label().name());
        }
        var volumes = new TreeMap<String, List<String>>();
        for (var entry : valid(Label.Volume.class)) {
            var label = entry.label();
            if (label.name().kind() == kind) {
                volumes.put(
                        label.name().name(),
                        List.copyOf(snapshots.getOrDefault(label.volumeId(), List.of())));
            }
        }
        return volumes;
    }

    /// Returns the ID of the dataset or logical volume that holds a volume's files or one of its
    /// snapshots.
    ///
    /// @param snapshot may be [VolumeDriver#CURRENT]
    /// @throws ApiException 404 if there is none
    public synchronized String id(VolumeName volume, String snapshot) {
        return snapshot.equals(VolumeDriver.CURRENT)
                ? volume(volume).id()
                : snapshot(volume, snapshot).id();
    }

    /// Creates an empty volume, and returns the ID of its dataset or logical volume.
    public synchronized String create(VolumeName volume, long bytes) {
        var id = ids.get();
        var label = firstLabel(volume, id);
        change(Set.of(id), label, () -> store.create(id, label, bytes));
        return id;
    }

    public synchronized void clone(VolumeName from, String snapshot, VolumeName to) {
        var origin = id(from, snapshot);
        var id = ids.get();
        var label = firstLabel(to, id);
        change(Set.of(id), label, () -> store.clone(origin, id, label));
    }

    private Label firstLabel(VolumeName volume, String id) {
        requireFree(volume);
        return new Label.Volume(volume, id, 1);
    }

    /// Creates a working copy, an empty temporary dataset or logical volume, and returns its ID. It
    /// is kept until [#release], [#commit] or the daemon's exit.
    public synchronized String createWorkingCopy(long bytes) {
        var id = ids.get();
        change(Set.of(id), Label.UNUSED, () -> store.create(id, Label.UNUSED, bytes));
        workingCopies.add(id);
        return id;
    }

    /// Clones a volume or snapshot to a temporary dataset or logical volume, and returns the ID of
    /// that working copy.
    public synchronized String cloneWorkingCopy(VolumeName volume, String snapshot) {
        var origin = id(volume, snapshot);
        var id = ids.get();
        change(Set.of(id), Label.UNUSED, () -> store.clone(origin, id, Label.UNUSED));
        workingCopies.add(id);
        return id;
    }

    public synchronized boolean isWorkingCopy(String id) {
        return workingCopies.contains(id);
    }

    /// Destroys a temporary dataset or logical volume, unless [#commit] has made it a volume's
    /// storage.
    public synchronized void release(String workingCopy) {
        if (workingCopies.remove(workingCopy)) {
            destroyUnused();
        }
    }

    /// Replaces a volume's files atomically, by relabelling another dataset or logical volume as
    /// its storage.
    ///
    /// @param id a temporary dataset or logical volume, or the storage of another volume that has
    ///   no snapshots
    public synchronized void commit(VolumeName volume, String id) {
        discardSuperseded();
        var old = volume(volume).label();
        relabel(id, new Label.Volume(volume, old.volumeId(), old.generation() + 1));
        workingCopies.remove(id);
        discardSuperseded();
        destroyUnused();
    }

    public synchronized void rename(VolumeName from, VolumeName to) {
        requireFree(to);
        var old = volume(from);
        relabel(old.id(), new Label.Volume(to, old.label().volumeId(), old.label().generation()));
    }

    /// Deletes a volume if it exists. Its snapshots are deleted first, so that a retry after a
    /// crash still finds them.
    public synchronized void delete(VolumeName volume) {
        find(volume)
                .ifPresent(found -> {
                    discardSuperseded();
                    discard(label ->
                            label instanceof Label.Snapshot snapshot
                                    && snapshot.volumeId().equals(found.label().volumeId()));
                    relabel(found.id(), Label.UNUSED);
                    destroyUnused();
                });
    }

    /// Takes a snapshot, replacing one of that name.
    public synchronized void takeSnapshot(VolumeName volume, String name) {
        var origin = volume(volume);
        var old = find(volume, name);
        var id = ids.get();
        var label =
                new Label.Snapshot(
                        name,
                        origin.label().volumeId(),
                        old.map(entry -> entry.label().generation() + 1).orElse(1L));
        change(Set.of(id), label, () -> store.snapshot(origin.id(), id, label));
        if (old.isPresent()) {
            discardSuperseded();
            destroyUnused();
        }
    }

    public synchronized void renameSnapshot(VolumeName volume, String from, String to) {
        if (find(volume, to).isPresent()) {
            throw new ApiException(409, "Snapshot \"%s\" already exists".formatted(to));
        }
        discardSuperseded();
        var old = snapshot(volume, from);
        relabel(old.id(), new Label.Snapshot(to, old.label().volumeId(), 1));
    }

    public synchronized void deleteSnapshot(VolumeName volume, String name) {
        find(volume, name)
                .ifPresent(found -> {
                    discardSuperseded();
                    relabel(found.id(), Label.UNUSED);
                    destroyUnused();
                });
    }

    /// Reloads the labels from the host, and destroys the datasets or logical volumes that earlier
    /// deletions could not.
    public synchronized void tidy() {
        cache = null;
        discardSuperseded();
        destroyUnused();
    }

    /// Drops the cached labels of the pool's datasets or logical volumes, so that the next call
    /// reads them from the host.
    public synchronized void refresh() {
        cache = null;
    }

    /// Returns whether the pool holds no volumes and no snapshots.
    public synchronized boolean isEmpty() {
        return labels().values().stream().allMatch(Label.UNUSED::equals);
    }

    private void requireFree(VolumeName volume) {
        if (find(volume).isPresent()) {
            throw new ApiException(409, "Volume \"%s\" already exists".formatted(volume.name()));
        }
    }

    private Entry<Label.Volume> volume(VolumeName volume) {
        return find(volume)
                .orElseThrow(() ->
                        new ApiException(
                                404,
                                "Volume \"%s\" is missing from its pool".formatted(volume.name())));
    }

    private Entry<Label.Snapshot> snapshot(VolumeName volume, String name) {
        return find(volume, name)
                .orElseThrow(() ->
                        new ApiException(
                                404,
                                "Snapshot \"%s\" of volume \"%s\" is missing from its pool"
                                        .formatted(name, volume.name())));
    }

    private Optional<Entry<Label.Volume>> find(VolumeName volume) {
        return valid(Label.Volume.class).stream()
                .filter(entry -> entry.label().name().equals(volume))
                .findAny();
    }

    private Optional<Entry<Label.Snapshot>> find(VolumeName volume, String name) {
        return find(volume)
                .flatMap(owner ->
                        valid(Label.Snapshot.class).stream()
                                .filter(entry ->
                                        entry.label().volumeId().equals(owner.label().volumeId())
                                                && entry.label().name().equals(name))
                                .findAny());
    }

    private <T extends Label> List<Entry<T>> valid(Class<T> type) {
        var superseded = superseded();
        return labels().entrySet().stream()
                .filter(object ->
                        type.isInstance(object.getValue()) && !superseded.test(object.getValue()))
                .map(object -> new Entry<>(object.getKey(), type.cast(object.getValue())))
                .toList();
    }

    /// Returns a test for outdated labels: those whose volume or snapshot also has a label of a
    /// higher generation.
    private Predicate<Label> superseded() {
        var highest = new HashMap<String, Long>();
        labels().values()
                .forEach(label -> highest.merge(subject(label), generation(label), Math::max));
        return label -> generation(label) < highest.getOrDefault(subject(label), 0L);
    }

    private static String subject(Label label) {
        return switch (label) {
            case Label.Volume volume -> volume.volumeId();
            case Label.Snapshot snapshot -> snapshot.volumeId() + "/" + snapshot.name();
            case Label.Unused _ -> "";
        };
    }

    private static long generation(Label label) {
        return switch (label) {
            case Label.Volume volume -> volume.generation();
            case Label.Snapshot snapshot -> snapshot.generation();
            case Label.Unused _ -> 0;
        };
    }

    /// Labels as unused the datasets or logical volumes that a newer version (a higher generation)
    /// of the same volume or snapshot has replaced. Must precede each change that removes the
    /// newest version, or an older one would be valid again.
    private void discardSuperseded() {
        discard(superseded());
    }

    private void discard(Predicate<Label> test) {
        var objects = new TreeMap<>(labels());
        objects.values().removeIf(test.negate());
        if (!objects.isEmpty()) {
            change(objects.keySet(), Label.UNUSED, () -> store.relabel(objects, Label.UNUSED));
        }
    }

    private void relabel(String id, Label label) {
        var object = Map.of(id, labels().getOrDefault(id, Label.UNUSED));
        change(Set.of(id), label, () -> store.relabel(object, label));
    }

    /// Runs a ZFS or LVM command that sets a label, and updates the cache. A failure drops the
    /// cache, since the command may still have taken effect.
    private void change(Set<String> objects, Label label, Runnable command) {
        var labels = labels();
        cache = null;
        command.run();
        objects.forEach(id -> labels.put(id, label));
        cache = labels;
    }

    /// Destroys the datasets or logical volumes that are labelled as unused, except temporary ones
    /// that a running operation still needs. Failures are only logged: the deletion has taken
    /// effect, and [#tidy] tries again.
    private void destroyUnused() {
        try {
            var labels = labels();
            var unused = new TreeSet<>(labels.keySet());
            unused.removeIf(
                    id -> !Label.UNUSED.equals(labels.get(id)) || workingCopies.contains(id));
            if (!unused.isEmpty()) {
                labels.keySet().removeAll(store.destroyUnused(unused, Set.copyOf(workingCopies)));
            }
        } catch (ApiException e) {
            cache = null;
            LOG.warn("Cannot free the space of deleted volumes yet: {}", e.text());
        }
    }

    private Map<String, Label> labels() {
        var labels = cache;
        if (labels == null) {
            labels = new HashMap<>(store.labels());
            cache = labels;
        }
        return labels;
    }
}
