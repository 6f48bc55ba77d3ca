package dev.pileus.runtime.storage.labels;

import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.StorageTool;
import java.nio.file.Path;

/// A blank block device of 256 MiB: a loop device on a sparse file.
public record TestDisk(String device) implements AutoCloseable {
    private static final StorageTool LOSETUP = new StorageTool("losetup", "mount");

    public static TestDisk in(Path file) {
        PoolDevice.provide(file, 256 << 20);
        return new TestDisk(LOSETUP.run("--find", "--show", file.toString()).strip());
    }

    public void format() {
        new StorageTool("mkfs.ext4", "e2fsprogs").run("-q", device);
    }

    /// Returns the types of the signatures on the device.
    public String signatures() {
        return new StorageTool("wipefs", "util-linux")
                .run("--noheadings", "--output=TYPE", device)
                .strip();
    }

    @Override
    public void close() {
        LOSETUP.run("--detach", device);
    }
}
