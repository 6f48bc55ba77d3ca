package dev.pileus.runtime.storage.btrfs;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.base.DurableFiles;
import dev.pileus.domain.storage.DriverFeatures;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.FileModes;
import dev.pileus.runtime.posix.BtrfsDirectory;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.storage.DirFolders;
import dev.pileus.runtime.storage.TarStreams;
import dev.pileus.runtime.storage.dir.DirVolumes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of a `btrfs` pool. They have the directory layout of a `dir` pool, but each is a
/// subvolume, and snapshots are read-only.
final class BtrfsVolumes extends DirVolumes {
    static final Set<PoolFeature> FEATURES = DriverFeatures.LOCAL;

    private static final Logger LOG = LoggerFactory.getLogger(BtrfsVolumes.class);

    private final Path pool;
    private final DirFolders folders = new DirFolders();

    BtrfsVolumes(Path pool) {
        super(pool);
        this.pool = pool;
    }

    @Override
    public Set<PoolFeature> features() {
        return FEATURES;
    }

    @Override
    public void create(VolumeName volume, VolumeSettings settings) {
        attempt("make", path(volume), BtrfsVolumes::make);
        resize(volume, settings.size());
    }

    private static void make(Path path) throws IOException {
        DirFolders.makeParent(path);
        Subvolumes.create(path);
        FileModes.set(path, "rwx--x--x");
    }

    @Override
    public void clone(VolumeName from, String snapshot, VolumeName to) {
        copy(from, snapshot, to, CURRENT);
    }

    @Override
    public void copy(VolumeName from, String snapshot, VolumeName to, String asSnapshot) {
        var source = path(from, snapshot);
        if (!folders.exists(source)) {
            LOG.error("The subvolume {} is missing", source);
            throw new ApiException(500, "The files are missing");
        }
        refill(
                to,
                asSnapshot,
                target -> {
                    DirFolders.makeParent(target);
                    try {
                        Subvolumes.snapshot(source, target, !asSnapshot.isEmpty());
                    } catch (IOException e) {
                        discard(target);
                        throw e;
                    }
                });
    }

    @Override
    public void receive(VolumeName volume, String snapshot, InputStream stream) {
        refill(
                volume,
                snapshot,
                target -> {
                    make(target);
                    new TarStreams().receiveInto(stream, target);
                    if (!snapshot.isEmpty()) {
                        Subvolumes.protect(target);
                    }
                });
    }

    /// Replaces a subvolume with a new one that has the same quota. The quota is set last, so that
    /// a full volume still fits if its new metadata is slightly larger.
    private void refill(VolumeName volume, String snapshot, Step fill) {
        var target = path(volume, snapshot);
        var limit = limit(target);
        discard(target);
        try {
            attempt("copy", target, fill);
        } finally {
            if (limit > 0 && folders.exists(target)) {
                limit(target, limit);
            }
        }
    }

    /// Renames a volume with its snapshots and syncs the new name to disk: the database, which is
    /// on another file system, may already refer to that name after a power loss.
    @Override
    public void rename(VolumeName from, VolumeName to) {
        if (to.kind() == VolumeName.Kind.IMAGE) {
            // Syncs an image's files before the rename: with its final name it is never unpacked
            // again.
            DirFolders.settle(path(from));
        }
        if (folders.exists(snapshotsOf(from))) {
            discardAll(snapshotsOf(to));
        }
        super.rename(from, to);
        syncName(path(to));
    }

    /// Starts a btrfs transaction commit in the background, so that a coming rename, whose sync
    /// waits for the whole transaction, has less to write.
    @Override
    public void expectRename(VolumeName volume) {
        try (var root = BtrfsDirectory.at(pool)) {
            root.startCommit();
        } catch (IOException e) {
            LOG.debug("Cannot start a commit of {}: {}", pool, e.getMessage());
        }
    }

    @Override
    public void renameSnapshot(VolumeName volume, String from, String to) {
        attempt("move", path(volume, from), old -> DurableFiles.rename(old, path(volume, to)));
        syncName(path(volume, to));
    }

    @Override
    public void replace(VolumeName volume, VolumeName staged) {
        // Copies the volume's quota to its replacement before deleting the volume, so that a retry
        // of an interrupted replace() keeps the quota.
        var limit = limit(path(volume));
        if (limit > 0) {
            resize(staged, limit);
        }
        discard(path(volume));
        folders.move(path(staged), path(volume));
        syncName(path(volume));
    }

    private static void syncName(Path path) {
        attempt("move", Objects.requireNonNull(path.getParent()), DurableFiles::sync);
    }

    @Override
    public void delete(VolumeName volume) {
        discardAll(snapshotsOf(volume));
        discard(path(volume));
    }

    @Override
    public void deleteSnapshot(VolumeName volume, String name) {
        discard(snapshotsOf(volume).resolve(name));
    }

    /// Deletes a directory of snapshots.
    private void discardAll(Path snapshots) {
        folders.list(snapshots).forEach(this::discard);
        folders.delete(snapshots);
    }

    private void discard(Path path) {
        if (Subvolumes.isSubvolume(path)) {
            try {
                Subvolumes.delete(path);
            } catch (IOException e) {
                // Falls back to deleting file by file, for example if a privileged container has
                // made a directory immutable.
                LOG.info("Deletes the subvolume {} file by file: {}", path, e.getMessage());
            }
        }
        folders.delete(path);
    }

    @Override
    public boolean hasSubvolumes() {
        return true;
    }

    /// Returns false for a volume with nested subvolumes, which are snapshotted one after another.
    @Override
    public boolean isAtomic(VolumeName volume) {
        try (var subvolume = BtrfsDirectory.at(path(volume))) {
            return subvolume.nested(subvolume.subvolume()).isEmpty();
        } catch (IOException e) {
            // Leaves the report of a missing volume to the snapshot.
            return false;
        }
    }

    @Override
    public boolean hasSoftQuotas() {
        return true;
    }

    @Override
    public void resize(VolumeName volume, long bytes) {
        limit(path(volume), bytes);
    }

    /// Sets a quota from the parent directory: btrfs charges the call to the subvolume that
    /// receives it, and refuses it in a full one.
    private static void limit(Path path, long bytes) {
        attempt(
                "limit",
                path,
                _ -> {
                    try (var subvolume = BtrfsDirectory.at(path);
                            var parent =
                                    BtrfsDirectory.at(Objects.requireNonNull(path.getParent()))) {
                        new QuotaGroups(parent).limit(subvolume.subvolume(), bytes);
                    }
                });
    }

    private static long limit(Path path) {
        if (!Subvolumes.isSubvolume(path)) {
            return 0;
        }
        try (var subvolume = BtrfsDirectory.at(path)) {
            return new QuotaGroups(subvolume).limit(subvolume.subvolume());
        } catch (IOException e) {
            throw refusal("measure", path, e);
        }
    }

    @Override
    public Usage usage(VolumeName volume, String snapshot) {
        var path = path(volume, snapshot);
        try (var subvolume = BtrfsDirectory.at(path)) {
            var quotas = new QuotaGroups(subvolume);
            var counted = Subvolumes.tree(subvolume).stream().map(quotas::used).toList();
            var used =
                    counted.stream().allMatch(OptionalLong::isPresent)
                            ? counted.stream().mapToLong(OptionalLong::getAsLong).sum()
                            : super.usage(volume, snapshot).used();
            return new Usage(used, quotas.limit(subvolume.subvolume()));
        } catch (IOException e) {
            throw refusal("measure", path, e);
        }
    }

    @Override
    public long countedUsage(VolumeName volume) {
        try (var subvolume = BtrfsDirectory.at(path(volume))) {
            return new QuotaGroups(subvolume).used(subvolume.subvolume()).orElse(0);
        } catch (IOException e) {
            throw refusal("measure", path(volume), e);
        }
    }

    @Override
    public void tidy() {
        super.tidy();
        try (var root = BtrfsDirectory.at(pool)) {
            new QuotaGroups(root).repair();
        } catch (IOException e) {
            LOG.warn("Cannot count the quotas of {}: {}", pool, e.getMessage());
        }
    }

    @FunctionalInterface
    private interface Step {
        void run(Path path) throws IOException;
    }

    private static void attempt(String what, Path path, Step step) {
        try {
            step.run(path);
        } catch (IOException e) {
            throw refusal(what, path, e);
        }
    }

    /// Logs a failure with its path, and returns a 500 error that gives clients only the reason.
    private static ApiException refusal(String what, Path path, IOException why) {
        LOG.error("Cannot {} {}: {}", what, path, why.toString());
        var reason =
                switch (why) {
                    case ErrnoException call -> call.words();
                    case FileSystemException file -> file.getReason();
                    default -> why.getMessage();
                };
        return new ApiException(
                500,
                "Cannot %s the files: %s"
                        .formatted(
                                what,
                                Objects.requireNonNullElse(
                                        reason, why.getClass().getSimpleName())));
    }
}
