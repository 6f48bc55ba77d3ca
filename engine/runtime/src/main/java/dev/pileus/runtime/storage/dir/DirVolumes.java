package dev.pileus.runtime.storage.dir;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.storage.DriverFeatures;
import dev.pileus.domain.storage.OpenSnapshot;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.storage.DirFolders;
import dev.pileus.runtime.storage.MountedVolumes;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.TarStreams;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The volumes of a `dir` pool, laid out as on stock servers: `containers/NAME` and
/// `containers-snapshots/NAME/SNAPSHOT`, and likewise for `custom` and `images`. A driver with the
/// same layout overrides how the directories are made and deleted.
public class DirVolumes implements VolumeDriver {
    static final Set<PoolFeature> FEATURES = DriverFeatures.DIR;

    private static final StorageTool DU = new StorageTool("du", "coreutils");

    private final Path pool;
    private final DirFolders folders = new DirFolders();
    private final TarStreams streams = new TarStreams();

    protected DirVolumes(Path pool) {
        this.pool = pool;
    }

    @Override
    public Set<PoolFeature> features() {
        return FEATURES;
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
                .filter(path -> !DirFolders.isSetAside(path))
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

    /// Renames a volume's directory and its snapshots' directory. The volume's directory moves
    /// first if the new name is a temporary one, and last otherwise, so that crash recovery finds
    /// it under the temporary name.
    @Override
    public void rename(VolumeName from, VolumeName to) {
        if (to.isTemporary()) {
            folders.move(path(from), path(to));
        }
        folders.moveIfThere(snapshotsOf(from), snapshotsOf(to));
        if (!to.isTemporary()) {
            folders.move(path(from), path(to));
        }
    }

    @Override
    public boolean renamesWhileOpen() {
        return true;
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
        // Does nothing: a volume is a plain directory and is never mounted.
    }

    @Override
    public void resize(VolumeName volume, long bytes) {
        if (bytes > 0) {
            throw new ApiException(400, "Storage driver \"dir\" cannot limit the size of a volume");
        }
    }

    @Override
    public Usage usage(VolumeName volume, String snapshot) {
        return new Usage(streams.size(path(volume, snapshot)), 0);
    }

    @Override
    public long freeSpace() {
        return pool.toFile().getUsableSpace();
    }

    /// Counts neither holes nor further hard links, unlike [#usage].
    @Override
    public long sizeOfCopy(VolumeName volume) {
        // Ignores the exit status: `du` still prints the sum if a file has vanished meanwhile.
        var ended = DU.attemptLong("--summarize", "--block-size=1", path(volume).toString());
        var sum = ended.output().split("\t", 2)[0];
        return sum.matches("\\d+") ? Long.parseLong(sum) : usage(volume, CURRENT).used();
    }

    @Override
    public InputStream send(VolumeName volume, String snapshot) {
        return streams.read(path(volume, snapshot));
    }

    @Override
    public void receive(VolumeName volume, String snapshot, InputStream stream) {
        folders.delete(path(volume, snapshot));
        streams.receive(stream, path(volume, snapshot));
    }

    @Override
    public void tidy() {
        folders.finishDeletions(pool);
    }

    protected final Path path(VolumeName volume, String snapshot) {
        return snapshot.isEmpty() ? path(volume) : snapshotsOf(volume).resolve(snapshot);
    }

    protected final Path snapshotsOf(VolumeName volume) {
        return pool.resolve(parent(volume.kind()) + "-snapshots").resolve(volume.name());
    }

    private static String parent(VolumeName.Kind kind) {
        return MountedVolumes.directory(kind);
    }
}
