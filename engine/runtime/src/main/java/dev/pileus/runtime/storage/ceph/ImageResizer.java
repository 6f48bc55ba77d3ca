package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.BlockFileSystem;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.PathLocks;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Resizes an RBD image together with its file system, in an order that never leaves the file
/// system larger than the image. An unmounted ext4 is resized under an RBD snapshot, to which
/// [ImageMounts] rolls back after a failure or an interruption.
record ImageResizer(RbdImages images, ImageMounts mounts, String image, Path point) {
    void resize(long bytes) {
        PathLocks.run(
                point,
                () -> {
                    var mounted = MountPoints.isMounted(point);
                    try {
                        mounts.withDevice(image, point, mapping -> resize(mapping, bytes));
                    } finally {
                        mounts.undoUnfinishedResize(image, point);
                        if (mounted && !MountPoints.isMounted(point)) {
                            mounts.mount(image, point);
                        } else if (!mounted) {
                            mounts.unmount(image, point);
                        }
                    }
                });
    }

    private void resize(Mapping mapping, long bytes) {
        var present = images.known(image).size();
        var type = BlockFileSystem.of(mapping.device());
        if (bytes < present) {
            if (type == BlockFileSystem.XFS) {
                throw new ApiException(400, "A volume with the file system xfs cannot be shrunk");
            }
            unmounted(
                    "shrunk",
                    held -> {
                        resizeExt4(held, bytes);
                        held.resize(bytes);
                    });
            return;
        }
        mapping.resize(bytes);
        if (type == BlockFileSystem.XFS) {
            mounts.mount(image, point);
        }
        if (!MountPoints.isMounted(point) || !type.growMounted(mapping.device(), point)) {
            try {
                unmounted("grown on this host", held -> resizeExt4(held, bytes));
            } catch (ApiException e) {
                if (e.status() == 400) {
                    mapping.resize(present);
                }
                throw e;
            }
        }
    }

    /// Resizes the unmounted file system. The snapshot stays if that fails.
    private void resizeExt4(Mapping mapping, long bytes) {
        images.snapshot(image, ImageNames.RESIZING);
        BlockFileSystem.resizeExt4(mapping.device(), bytes);
        images.removeSnapshot(image, ImageNames.RESIZING);
    }

    /// Unmounts the RBD image and runs the work on its device; 400 if it is in use.
    private void unmounted(String change, Consumer<Mapping> work) {
        try {
            if (MountPoints.isMounted(point)) {
                mounts.unmount(image, point);
            }
        } catch (ApiException e) {
            throw e.status() == 409
                    ? new ApiException(
                            400, "The volume cannot be %s while it is in use".formatted(change))
                    : e;
        }
        mounts.withDevice(image, point, work);
    }
}
