package dev.pileus.runtime.storage.cephfs;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.storage.DriverFeatures;
import dev.pileus.domain.storage.OpenSnapshot;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.storage.MountedVolumes;
import dev.pileus.runtime.storage.ceph.CephClient;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of a `cephfs` pool, laid out as in Incus: `custom/PROJECT_NAME`, with snapshots in
/// its `.snap`. CephFS has no clones, so they are copies.
final class CephFsVolumes extends MountedVolumes {
    static final Set<PoolFeature> FEATURES = DriverFeatures.CEPHFS;

    private static final Logger LOG = LoggerFactory.getLogger(CephFsVolumes.class);
    private static final String QUOTA = "ceph.quota.max_bytes";

    private final PoolMount pool;
    private final RemoteFiles files;
    private final Trash trash;

    CephFsVolumes(PoolMount pool, RemoteFiles files) {
        super(pool.mount().point());
        this.pool = pool;
        this.files = files;
        this.trash =
                new Trash(files, pool.mount().point().resolve(directory(VolumeName.Kind.CUSTOM)));
    }

    @Override
    public Set<PoolFeature> features() {
        return FEATURES;
    }

    @Override
    public Map<String, List<String>> list(VolumeName.Kind kind) {
        if (kind != VolumeName.Kind.CUSTOM) {
            return Map.of();
        }
        pool.connect();
        var volumes =
                files.list(List.of(pool.mount().point().resolve(directory(kind)))).stream()
                        .filter(folder -> !Trash.holds(folder))
                        .toList();
        var snapshots = snapshotsIn(volumes);
        return volumes.stream()
                .collect(
                        Collectors.toMap(
                                CephFsVolumes::name,
                                volume ->
                                        snapshots.stream()
                                                .filter(snapshot -> snapshot.startsWith(volume))
                                                .map(CephFsVolumes::snapshotName)
                                                .toList()));
    }

    @Override
    public boolean exists(VolumeName volume) {
        if (files.exists(mount(volume))) {
            return true;
        }
        pool.confirmAbsences();
        return false;
    }

    @Override
    public List<String> snapshots(VolumeName volume) {
        return snapshotsIn(List.of(mount(volume))).stream()
                .map(CephFsVolumes::snapshotName)
                .toList();
    }

    private List<Path> snapshotsIn(List<Path> folders) {
        var snapshots = files.snapshots(folders);
        pool.confirmAbsences();
        return snapshots;
    }

    @Override
    public String location(VolumeName volume, String snapshot) {
        return path(volume, snapshot).toString();
    }

    @Override
    public void create(VolumeName volume, VolumeSettings settings) {
        if (volume.kind() != VolumeName.Kind.CUSTOM) {
            throw new ApiException(400, "Storage driver \"cephfs\" holds only custom volumes");
        }
        files.run("mkdir", "--mode=711", mount(volume));
        resize(volume, settings.size());
    }

    @Override
    public void clone(VolumeName from, String snapshot, VolumeName to) throws InterruptedException {
        if (snapshot.isEmpty()) {
            // Uses tar for files that may be in use, since cp fails if one vanishes.
            create(to, VolumeSettings.DEFAULT);
            copy(from, CURRENT, to, CURRENT);
        } else {
            files.runLong(
                    "cp", "--archive", "--no-target-directory", path(from, snapshot), mount(to));
            files.flush(path(to));
        }
        resize(to, quota(from));
    }

    @Override
    public void rename(VolumeName from, VolumeName to) {
        files.run("mv", "--no-target-directory", mount(from), path(to));
        flushEntry(to);
    }

    /// Replaces a volume's files while its quota is lifted, since those of a snapshot may exceed
    /// it. The quota is kept on `staged` meanwhile, so that a repeated call finds it.
    @Override
    public void replace(VolumeName volume, VolumeName staged) throws InterruptedException {
        pool.connect();
        var quota = quota(volume);
        if (quota > 0) {
            resize(staged, quota);
            resize(volume, 0);
        }
        copy(staged, CURRENT, volume, CURRENT);
        resize(volume, quota(staged));
        delete(staged);
    }

    @Override
    public void delete(VolumeName volume) {
        if (exists(volume)) {
            trash.delete(path(volume));
        }
    }

    @Override
    public void snapshot(VolumeName volume, String name) {
        deleteSnapshot(volume, name);
        files.run("mkdir", path(volume, name));
    }

    @Override
    public void renameSnapshot(VolumeName volume, String from, String to) {
        pool.connect();
        files.run("mv", "--no-target-directory", path(volume, from), path(volume, to));
    }

    @Override
    public void deleteSnapshot(VolumeName volume, String name) {
        if (snapshots(volume).contains(name)) {
            files.run("rmdir", path(volume, name));
        }
    }

    @Override
    public OpenSnapshot openSnapshot(VolumeName volume, String name) {
        pool.connect();
        return () -> path(volume, name);
    }

    @Override
    public boolean isMounted(VolumeName volume) {
        return pool.isConnected();
    }

    @Override
    public Path mount(VolumeName volume) {
        pool.connect();
        return path(volume);
    }

    @Override
    public void unmount(VolumeName volume) {
        // Does nothing: the pool's one mount shows all volumes, and CephFS keeps the members' views
        // coherent.
    }

    @Override
    public Optional<String> idmapObstacle(boolean readOnly) {
        return new CephFsIdmap(
                        HostFiles.ofThisHost(),
                        () ->
                                pool.mount()
                                        .client()
                                        .query(CephClient.CEPH, "mds", "versions")
                                        .propertyNames())
                .obstacle(readOnly);
    }

    @Override
    public void fence(VolumeName volume, String member, Runnable confirm) {
        pool.clients().fence(member, confirm);
    }

    @Override
    public void abortFencedClient() {
        pool.abortIfFenced();
    }

    @Override
    public void resize(VolumeName volume, long bytes) {
        files.setAttribute(mount(volume), QUOTA, bytes);
        flushEntry(volume);
    }

    @Override
    public Usage usage(VolumeName volume, String snapshot) {
        pool.connect();
        // Sums the file sizes for a snapshot, since its ceph.dir.rbytes is that of the live volume.
        var used =
                snapshot.isEmpty()
                        ? files.attribute(path(volume), "ceph.dir.rbytes")
                        : files.runLong(
                                "find", path(volume, snapshot), "-type", "f", "-printf", "%s\\n");
        return new Usage(used.lines().mapToLong(Long::parseLong).sum(), quota(volume));
    }

    @Override
    public InputStream send(VolumeName volume, String snapshot) {
        pool.connect();
        return super.send(volume, snapshot);
    }

    @Override
    public void receive(VolumeName volume, String snapshot, InputStream stream) {
        pool.connect();
        super.receive(volume, CURRENT, stream);
        files.flush(path(volume));
        if (!snapshot.isEmpty()) {
            snapshot(volume, snapshot);
        }
    }

    @Override
    public void tidy() {
        try {
            if (pool.isConnected()) {
                trash.empty();
            }
        } catch (ApiException e) {
            LOG.warn("Cannot tidy up {}: {}", pool.mount().point(), e.text());
        }
    }

    private long quota(VolumeName volume) {
        var quota = files.attribute(path(volume), QUOTA);
        return quota.isEmpty() ? 0 : Long.parseLong(quota);
    }

    /// Waits until the metadata server has journaled the changes to a volume's directory entry.
    private void flushEntry(VolumeName volume) {
        files.run("sync", pool.mount().point().resolve(directory(volume.kind())));
    }

    /// Returns the directory of a volume or snapshot. A snapshot name that starts with `_` or `%`
    /// is prefixed with `%`, since CephFS refuses a leading underscore.
    private Path path(VolumeName volume, String snapshot) {
        return snapshot.isEmpty()
                ? path(volume)
                : path(volume)
                        .resolve(RemoteFiles.SNAPSHOTS)
                        .resolve(snapshot.replaceFirst("^[_%]", "%$0"));
    }

    private static String snapshotName(Path snapshot) {
        return name(snapshot).replaceFirst("^%([_%])", "$1");
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
