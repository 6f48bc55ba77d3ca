package dev.pileus.domain.storage;

import dev.pileus.api.MemberState.Usage;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A pool of plain folders in the layout of the `dir` driver. Quotas are only noted.
public class PlainVolumes implements VolumeDriver {
    private final Path pool;
    private final PlainFolders folders;
    private final Set<PoolFeature> features;
    private final Map<VolumeName, Long> quotas = new ConcurrentHashMap<>();

    public PlainVolumes(Path pool, PlainFolders folders, Set<PoolFeature> features) {
        this.pool = pool;
        this.folders = folders;
        this.features = features;
    }

    public PlainVolumes(Path pool, PlainFolders folders) {
        this(pool, folders, Set.of(PoolFeature.INSTANCES));
    }

    /// Returns pools that are the subfolders of a folder.
    public static LocalPools in(Path folder) {
        return in(folder, PlainFolders::new);
    }

    /// Returns such pools; the one named `sized` has quotas.
    public static LocalPools in(Path folder, Supplier<PlainFolders> folders) {
        var pools = new ConcurrentHashMap<String, VolumeDriver>();
        return name ->
                pools.computeIfAbsent(
                        name,
                        pool ->
                                new PlainVolumes(
                                        folder.resolve(pool),
                                        folders.get(),
                                        pool.equals("sized")
                                                ? Set.of(PoolFeature.INSTANCES, PoolFeature.QUOTAS)
                                                : Set.of(PoolFeature.INSTANCES)));
    }

    /// Returns the folder of a snapshot, which need not exist.
    public static Path snapshot(PoolVolume volume, String name) {
        return volume.openSnapshot(name).path();
    }

    @Override
    public Set<PoolFeature> features() {
        return features;
    }

    @Override
    public Map<String, List<String>> list(VolumeName.Kind kind) {
        return names(pool.resolve(parent(kind))).stream()
                .collect(
                        Collectors.toMap(
                                Function.identity(),
                                name -> snapshots(new VolumeName(kind, name))));
    }

    @Override
    public boolean exists(VolumeName volume) {
        return folders.exists(path(volume));
    }

    @Override
    public List<String> snapshots(VolumeName volume) {
        return names(snapshotsOf(volume));
    }

    private List<String> names(Path parent) {
        return folders.list(parent).stream()
                .map(path -> String.valueOf(path.getFileName()))
                .toList();
    }

    @Override
    public String location(VolumeName volume, String snapshot) {
        return path(volume, snapshot).toString();
    }

    @Override
    public void create(VolumeName volume, VolumeSettings settings) {
        folders.make(path(volume));
        resize(volume, settings.size());
    }

    @Override
    public void clone(VolumeName from, String snapshot, VolumeName to) throws InterruptedException {
        folders.copy(path(from, snapshot), path(to));
    }

    @Override
    public void copy(VolumeName from, String snapshot, VolumeName to, String asSnapshot)
            throws InterruptedException {
        folders.delete(path(to, asSnapshot));
        folders.copy(path(from, snapshot), path(to, asSnapshot));
    }

    /// Moves the two directories in the order that keeps the temporary volume in existence between
    /// the steps.
    @Override
    public void rename(VolumeName from, VolumeName to) {
        if (to.isTemporary()) {
            folders.move(path(from), path(to));
        }
        resize(to, quotas.getOrDefault(from, 0L));
        folders.moveIfThere(snapshotsOf(from), snapshotsOf(to));
        if (!to.isTemporary()) {
            folders.move(path(from), path(to));
        }
    }

    @Override
    public void replace(VolumeName volume, VolumeName staged) {
        folders.moveIfThere(path(staged), path(volume));
    }

    @Override
    public void delete(VolumeName volume) {
        folders.delete(snapshotsOf(volume), path(volume));
    }

    @Override
    public void snapshot(VolumeName volume, String name) throws InterruptedException {
        copy(volume, CURRENT, volume, name);
    }

    @Override
    public void renameSnapshot(VolumeName volume, String from, String to) {
        folders.move(path(volume, from), path(volume, to));
    }

    @Override
    public void deleteSnapshot(VolumeName volume, String name) {
        folders.delete(snapshotsOf(volume).resolve(name));
    }

    @Override
    public OpenSnapshot openSnapshot(VolumeName volume, String name) {
        return () -> path(volume, name);
    }

    @Override
    public Path path(VolumeName volume) {
        return pool.resolve(parent(volume.kind())).resolve(volume.name());
    }

    @Override
    public boolean isMounted(VolumeName volume) {
        return true;
    }

    @Override
    public Path mount(VolumeName volume) {
        return path(volume);
    }

    @Override
    public void unmount(VolumeName volume) {
        // a directory needs no mount
    }

    @Override
    public void resize(VolumeName volume, long bytes) {
        quotas.put(volume, bytes);
    }

    @Override
    public Usage usage(VolumeName volume, String snapshot) {
        return new Usage(
                folders.pack(path(volume, snapshot)).length, quotas.getOrDefault(volume, 0L));
    }

    @Override
    public InputStream send(VolumeName volume, String snapshot) {
        return new ByteArrayInputStream(folders.pack(path(volume, snapshot)));
    }

    @Override
    public void receive(VolumeName volume, String snapshot, InputStream stream) {
        folders.delete(path(volume, snapshot));
        folders.unpack(stream, path(volume, snapshot));
    }

    @Override
    public void tidy() {
        // each deletion is done at once
    }

    private Path path(VolumeName volume, String snapshot) {
        return snapshot.isEmpty() ? path(volume) : snapshotsOf(volume).resolve(snapshot);
    }

    private Path snapshotsOf(VolumeName volume) {
        return pool.resolve(parent(volume.kind()) + "-snapshots").resolve(volume.name());
    }

    private static String parent(VolumeName.Kind kind) {
        return switch (kind) {
            case CONTAINER -> "containers";
            case CUSTOM -> "custom";
            case IMAGE -> "images";
        };
    }
}
