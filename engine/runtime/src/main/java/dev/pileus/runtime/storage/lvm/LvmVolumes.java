package dev.pileus.runtime.storage.lvm;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.storage.BlockFileSystem;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.TarStreams;
import dev.pileus.runtime.storage.labels.LabelledPool;
import dev.pileus.runtime.storage.labels.LabelledVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of an LVM pool: each is a thin volume with a file system, and its size is its quota.
final class LvmVolumes extends LabelledVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(LvmVolumes.class);
    private static final StorageTool MOUNT = new StorageTool("mount", "mount");
    private static final long DEFAULT_SIZE = 10L << 30;

    private final LvmStore store;
    private final String defaultFileSystem;
    private final String mountOptions;

    LvmVolumes(LabelledPool pool, LvmStore store, String defaultFileSystem, String mountOptions) {
        super(pool);
        this.store = store;
        this.defaultFileSystem = defaultFileSystem;
        this.mountOptions = mountOptions;
    }

    @Override
    public String location(VolumeName volume, String snapshot) {
        return store.name(catalog.id(volume, snapshot));
    }

    @Override
    public void create(VolumeName volume, VolumeSettings settings) {
        var type =
                BlockFileSystem.named(
                        settings.filesystem().isEmpty()
                                ? defaultFileSystem
                                : settings.filesystem());
        var size = settings.size() == 0 ? DEFAULT_SIZE : settings.size();
        checkSize(type, size);
        var id = catalog.create(volume, size);
        try {
            type.format(store.activate(id), false);
            // Deletes lost+found, since programs such as initdb refuse a directory that is not
            // empty.
            Files.deleteIfExists(prepare(volume).resolve("lost+found"));
        } catch (IOException | ApiException e) {
            delete(volume);
            throw new ApiException(
                    500,
                    "Cannot format the volume: "
                            + (e instanceof ApiException known ? known.text() : e.getMessage()));
        }
    }

    private static void checkSize(BlockFileSystem type, long bytes) {
        var mebibytes = type == BlockFileSystem.XFS ? 300L : 16L;
        if (bytes < mebibytes << 20) {
            throw new ApiException(
                    400,
                    "A volume with %s needs a size of at least %dMiB".formatted(type, mebibytes));
        }
    }

    @Override
    protected void attach(String id, Path point) {
        var device = store.activate(id);
        var type = BlockFileSystem.of(device);
        // Mounts ext4 with noinit_itable, since initializing the inode tables would take space in
        // every clone.
        var options =
                type.mountOptions(
                        type == BlockFileSystem.EXT4
                                ? "noinit_itable," + mountOptions
                                : mountOptions);
        MOUNT.run(
                "--types",
                type.toString(),
                "--options",
                options,
                "--source",
                device.toString(),
                "--target",
                point.toString());
    }

    @Override
    protected void detach(String id) {
        store.deactivate(id);
    }

    /// Resizes a logical volume and its file system. For 0 (no quota), the volume gets the default
    /// size or keeps a larger one.
    @Override
    public void resize(VolumeName volume, long bytes) {
        var id = catalog.id(volume, CURRENT);
        var present = store.describe(id);
        var wanted =
                bytes == 0
                        ? Math.max(DEFAULT_SIZE, present.size())
                        : Math.ceilDiv(bytes, present.extent()) * present.extent();
        if (wanted < present.size()) {
            shrink(volume, id, wanted);
            return;
        }
        if (wanted > present.size()) {
            store.extend(id, wanted);
        }
        // Grows the file system even if the volume's size is unchanged, in case an earlier call was
        // interrupted.
        try (var files = open(volume, CURRENT)) {
            var device = store.activate(id);
            if (!BlockFileSystem.of(device).growMounted(device, files.path())) {
                throw new ApiException(
                        500,
                        "The daemon needs the capability CAP_SYS_RESOURCE to let a volume grow");
            }
        }
    }

    /// Shrinks a volume by building a smaller logical volume beside it and then switching over, so
    /// that a failure or crash damages nothing.
    private void shrink(VolumeName volume, String id, long bytes) {
        var type = BlockFileSystem.of(store.activate(id));
        checkSize(type, bytes);
        whileUnmounted(
                volume,
                () -> {
                    if (!store.deactivate(id)) {
                        throw new ApiException(
                                400, "A volume on LVM cannot shrink while it is in use");
                    }
                    var smaller =
                            type == BlockFileSystem.EXT4
                                    ? catalog.cloneWorkingCopy(volume, CURRENT)
                                    : catalog.createWorkingCopy(bytes);
                    try {
                        if (type == BlockFileSystem.EXT4) {
                            BlockFileSystem.resizeExt4(store.activate(smaller), bytes);
                            store.truncate(smaller, bytes);
                        } else {
                            type.format(store.activate(smaller), false);
                            copyInto(smaller, volume);
                        }
                        catalog.commit(volume, smaller);
                    } finally {
                        release(smaller);
                    }
                });
    }

    private void copyInto(String workingCopy, VolumeName volume) {
        var streams = new TarStreams();
        try (var files = openSnapshot(volume, CURRENT);
                var stream = streams.read(files.path())) {
            streams.receiveInto(stream, mountWorkingCopy(workingCopy));
        } catch (IOException e) {
            throw new ApiException(500, "Cannot copy the files: " + e.getMessage());
        } catch (ApiException e) {
            throw e.text().contains("No space left")
                    ? new ApiException(400, "The volume cannot be shrunk: its files do not fit")
                    : e;
        }
        unmountWorkingCopy(workingCopy);
    }

    @Override
    protected void copyQuota(VolumeName volume, VolumeName staged) {
        var size = store.describe(catalog.id(volume, CURRENT)).size();
        try {
            resize(staged, size);
        } catch (ApiException e) {
            if (e.status() != 400) {
                throw e;
            }
            LOG.warn(
                    "The restored volume {} keeps the size of its snapshot: {}",
                    volume.name(),
                    e.text());
        }
    }
}
