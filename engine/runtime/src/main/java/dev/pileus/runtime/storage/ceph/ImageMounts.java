package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.OpenSnapshot;
import dev.pileus.runtime.storage.BlockFileSystem;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.PathLocks;
import dev.pileus.runtime.storage.StorageTool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Mounts and unmounts the file systems of one pool's RBD images on this member. Thread-safe.
final class ImageMounts {
    static final StorageTool UMOUNT = new StorageTool("umount", "mount");
    private static final StorageTool MOUNT = new StorageTool("mount", "mount");
    private static final StorageTool SYNC = new StorageTool("sync", "coreutils");
    private static final Duration FLUSHED_WITHIN = Duration.ofMinutes(10);
    private static final Logger LOG = LoggerFactory.getLogger(ImageMounts.class);

    /// The mount points of the snapshots that this process has open.
    private static final Set<Path> VIEWS = ConcurrentHashMap.newKeySet();

    private final RbdImages images;
    private final CephHost host;
    private final Path pool;
    private final String options;

    /// Creates the manager of one pool's RBD mounts.
    ///
    /// @param pool the pool's directory on this member
    /// @param options of `mount`, separated by commas
    ImageMounts(RbdImages images, Path pool, String options) {
        this.images = images;
        this.host = images.client().host();
        this.pool = pool;
        this.options = options;
    }

    Mapping mapping(String image) {
        return new Mapping(images, ImageMapper.ofThisHost(images), pool, image);
    }

    /// Mounts an image under its lock, unless it is mounted. Replaces a mount that was fenced.
    void mount(String image, Path point) {
        withDevice(
                image,
                point,
                mapping -> {
                    if (!MountPoints.isMounted(point)) {
                        mountDevice(mapping, point, options);
                    }
                });
    }

    /// Maps and locks an RBD image, runs the work on its device, and releases the image afterwards
    /// unless it is mounted. Rolls back an unfinished resize first.
    void withDevice(String image, Path point, Consumer<Mapping> work) {
        PathLocks.run(
                point,
                () -> {
                    var mapping = mapping(image);
                    // Maps anew after an unfinished resize. That fails with 409 while the resize2fs
                    // of a killed daemon still writes to the device.
                    var held = mapping.isHeld() && !hasUnfinishedResize(image, point);
                    if (!held) {
                        unmount(image, point);
                    }
                    releasing(
                            image,
                            point,
                            () -> {
                                if (!held) {
                                    mapping.hold();
                                    if (hasUnfinishedResize(image, point)) {
                                        images.rollBack(image + "@" + ImageNames.RESIZING);
                                        images.removeSnapshot(image, ImageNames.RESIZING);
                                    }
                                }
                                work.accept(mapping);
                            });
                });
    }

    /// Rolls back a resize that has failed or was interrupted, if there is one. Must precede every
    /// use of an image's data that does not go through [#withDevice].
    void undoUnfinishedResize(String image, Path point) {
        if (hasUnfinishedResize(image, point)) {
            withDevice(image, point, _ -> {});
        }
    }

    private boolean hasUnfinishedResize(String image, Path point) {
        return !MountPoints.isMounted(point)
                && images.snapshots(image).contains(ImageNames.RESIZING);
    }

    /// Creates a file system in a new image.
    void format(String image, Path point, BlockFileSystem type) {
        PathLocks.run(
                point,
                () ->
                        releasing(
                                image,
                                point,
                                () -> {
                                    var mapping = mapping(image);
                                    mapping.connect();
                                    type.format(mapping.device());
                                }));
    }

    /// Runs the work, and then releases the image unless it is mounted.
    private void releasing(String image, Path point, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            // Releases the image, unless Ceph does not answer (503); tidy() then retries later.
            if (!(e instanceof ApiException refusal && refusal.status() == 503)) {
                quietly(image, () -> releaseUnlessMounted(image, point));
            }
            throw e;
        }
        releaseUnlessMounted(image, point);
    }

    /// Writes what the host has cached of a mounted image to Ceph.
    void flush(Path point) {
        if (MountPoints.isMounted(point)) {
            CephHost.output(
                    SYNC,
                    host.attempt(SYNC, List.of("--file-system", point.toString()), FLUSHED_WITHIN));
        }
    }

    /// Unmounts an image and frees its lock. A mount that was fenced is discarded without a flush.
    ///
    /// @throws ApiException 409 if it is in use; it then stays mounted, unless it was fenced
    void unmount(String image, Path point) {
        PathLocks.run(
                point,
                () -> {
                    var mapping = mapping(image);
                    if (mapping.isRecorded()) {
                        release(mapping, point);
                        mapping.forget();
                    }
                });
    }

    private void release(Mapping mapping, Path point) {
        var mounted = MountPoints.isMounted(point);
        var usable = mapping.isUsable();
        if (!usable) {
            mapping.abort();
        }
        if (mounted
                && !host.attempt(UMOUNT, List.of(point.toString()), FLUSHED_WITHIN).succeeded()) {
            throw inUse(point);
        }
        // Deletes the mount point, which also removes the copies of the mount in other mount
        // namespaces.
        StateFiles.delete(point);
        if (!mapping.disconnect()) {
            if (mounted && usable) {
                mountDevice(mapping, point, options);
            }
            throw inUse(point);
        }
    }

    private static ApiException inUse(Path point) {
        return new ApiException(
                409, "The volume \"%s\" is in use on this member".formatted(point.getFileName()));
    }

    /// Mounts a snapshot read-only. It goes through a clone, in which the journal can be replayed.
    ///
    /// @param snapshot `IMAGE@SNAPSHOT`
    OpenSnapshot view(String snapshot) {
        var image = ImageNames.VIEW + UUID.randomUUID();
        var point = viewPoint(image);
        var view =
                new OpenSnapshot() {
                    @Override
                    public Path path() {
                        return point;
                    }

                    @Override
                    public void close() {
                        VIEWS.remove(point);
                        quietly(image, () -> removeView(image));
                    }
                };
        VIEWS.add(point);
        try {
            var mapping = mapping(image);
            mapping.record();
            images.clone(snapshot, image);
            mapping.connect();
            mountDevice(mapping, point, "ro");
            return view;
        } catch (RuntimeException e) {
            view.close();
            throw e;
        }
    }

    private void removeView(String image) {
        var point = viewPoint(image);
        PathLocks.run(
                point,
                () -> {
                    var mapping = mapping(image);
                    release(mapping, point);
                    images.remove(image);
                    mapping.forget();
                });
    }

    private Path viewPoint(String image) {
        return pool.resolve(".views").resolve(image);
    }

    /// Releases the RBD mappings, locks and snapshot clones that a crash or an outage of Ceph has
    /// left behind. Failures are logged.
    ///
    /// @param points gives the mount point of an image
    void tidy(Function<String, Path> points) {
        for (var image : Mapping.recorded(pool)) {
            if (!image.startsWith(ImageNames.VIEW)) {
                quietly(image, () -> releaseUnlessMounted(image, points.apply(image)));
            } else if (!VIEWS.contains(viewPoint(image))) {
                quietly(image, () -> removeView(image));
            }
        }
    }

    /// Unmounts all images, and throws the first failure after it has tried all.
    void unmountAll(Function<String, Path> points) {
        var failures = new ArrayList<ApiException>();
        for (var image : Mapping.recorded(pool)) {
            try {
                if (image.startsWith(ImageNames.VIEW)) {
                    removeView(image);
                } else {
                    unmount(image, points.apply(image));
                }
            } catch (ApiException e) {
                if (e.status() == 503) {
                    throw e;
                }
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private void releaseUnlessMounted(String image, Path point) {
        PathLocks.run(
                point,
                () -> {
                    if (!MountPoints.isMounted(point)) {
                        unmount(image, point);
                    }
                });
    }

    private void mountDevice(Mapping mapping, Path point, String chosen) {
        var device = mapping.device();
        var type = BlockFileSystem.of(device);
        MountPoints.create(point);
        CephHost.output(
                MOUNT,
                host.attempt(
                        MOUNT,
                        List.of(
                                "--types",
                                type.toString(),
                                "--options",
                                // Makes systemd unmount it before Ceph and the network stop.
                                type.mountOptions(chosen) + ",_netdev",
                                device.toString(),
                                point.toString()),
                        FLUSHED_WITHIN));
        mapping.tieToMount();
    }

    private void quietly(String image, Runnable release) {
        try {
            release.run();
        } catch (ApiException e) {
            LOG.warn("Cannot release the RBD image {} yet: {}", images.spec(image), e.text());
        }
    }
}
