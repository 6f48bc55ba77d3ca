package dev.pileus.runtime.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.storage.OpenSnapshot;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// The base of drivers whose volumes are mounted one by one. It transfers files through the mounts,
/// and leaves a volume as mounted or unmounted as it found it.
public abstract class MountedVolumes implements VolumeDriver {
    /// Counts the users of the mounts that [#open] has made, by mount point.
    private static final Map<Path, AtomicInteger> BORROWED = new ConcurrentHashMap<>();

    private final Path mounts;
    private final DirFolders folders = new DirFolders();
    private final TarStreams streams = new TarStreams();

    /// Creates the volume driver of one pool.
    ///
    /// @param mounts the directory below which the pool's volumes are mounted
    protected MountedVolumes(Path mounts) {
        this.mounts = mounts;
    }

    /// Returns the name of the pool's subdirectory for a kind of volume, as in LXD and Incus.
    public static String directory(VolumeName.Kind kind) {
        return switch (kind) {
            case CONTAINER -> "containers";
            case CUSTOM -> "custom";
            case IMAGE -> "images";
        };
    }

    @Override
    public Path path(VolumeName volume) {
        return mounts.resolve(directory(volume.kind())).resolve(volume.name());
    }

    @Override
    public boolean isMounted(VolumeName volume) {
        return MountPoints.isMounted(path(volume));
    }

    @Override
    public Usage usage(VolumeName volume, String snapshot) {
        try (var files = open(volume, snapshot)) {
            return FileSystemUsage.of(files.path()).space();
        } catch (IOException e) {
            throw new ApiException(500, "Cannot measure the volume: " + e.getMessage());
        }
    }

    @Override
    public InputStream send(VolumeName volume, String snapshot) {
        var files = open(volume, snapshot);
        try {
            return new FilterInputStream(streams.read(files.path())) {
                @Override
                public void close() throws IOException {
                    try (files) {
                        super.close();
                    }
                }
            };
        } catch (RuntimeException e) {
            files.close();
            throw e;
        }
    }

    @Override
    public void receive(VolumeName volume, String snapshot, InputStream stream) {
        try (var files = open(volume, CURRENT)) {
            folders.empty(files.path());
            streams.receiveInto(stream, files.path());
            if (!snapshot.isEmpty()) {
                snapshot(volume, snapshot);
            }
        } catch (InterruptedException e) {
            throw Interrupts.failure("The transfer was interrupted");
        }
    }

    /// Opens a snapshot, or mounts the volume itself until the result is closed.
    protected final OpenSnapshot open(VolumeName volume, String snapshot) {
        if (!snapshot.isEmpty()) {
            return openSnapshot(volume, snapshot);
        }
        var point = path(volume);
        return PathLocks.call(
                point,
                () -> {
                    if (!isMounted(volume)) {
                        mount(volume);
                        BORROWED.put(point, new AtomicInteger());
                    }
                    var users = BORROWED.get(point);
                    return users == null ? () -> point : borrow(volume, users);
                });
    }

    /// Makes a volume's temporary mount permanent, so that it stays when the last user of [#open]
    /// closes it. Called by [#mount], since an instance may start while its files are being sent.
    protected final void keepMounted(VolumeName volume) {
        PathLocks.run(path(volume), () -> BORROWED.remove(path(volume)));
    }

    private OpenSnapshot borrow(VolumeName volume, AtomicInteger users) {
        var point = path(volume);
        var closed = new AtomicBoolean();
        users.incrementAndGet();
        return new OpenSnapshot() {
            @Override
            public Path path() {
                return point;
            }

            @Override
            public void close() {
                PathLocks.run(
                        point,
                        () -> {
                            if (!closed.getAndSet(true)
                                    && users.decrementAndGet() == 0
                                    && BORROWED.remove(point, users)) {
                                unmount(volume);
                            }
                        });
            }
        };
    }
}
