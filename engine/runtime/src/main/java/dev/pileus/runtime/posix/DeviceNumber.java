package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The kind and numbers of a device node.
public record DeviceNumber(boolean block, long major, long minor) {
    private static final int KIND = 0170000;
    private static final int CHARACTER = 0020000;
    private static final int BLOCK = 0060000;

    public static DeviceNumber character(long major, long minor) {
        return new DeviceNumber(false, major, minor);
    }

    /// Decodes a file mode and the kernel's 32-bit `dev_t`; empty if the mode is not of a device.
    public static Optional<DeviceNumber> decode(int mode, long device) {
        var kind = mode & KIND;
        return kind == CHARACTER || kind == BLOCK
                ? Optional.of(
                        new DeviceNumber(
                                kind == BLOCK,
                                (device >> 8) & 0xfff,
                                (device & 0xff) | ((device >> 12) & 0xfff00)))
                : Optional.empty();
    }

    /// Reads a node of the host; empty if the path is missing or no device.
    public static Optional<DeviceNumber> of(Path node) throws IOException {
        return Files.exists(node)
                ? decode(
                        (int) Files.getAttribute(node, "unix:mode"),
                        (long) Files.getAttribute(node, "unix:rdev"))
                : Optional.empty();
    }

    /// Creates a node of this device on the host, without any permissions.
    public void makeNode(Path node) throws IOException {
        try (var arena = Arena.ofConfined()) {
            Libc.MKNODAT.call(
                    SuspendedThread.AT_FDCWD,
                    arena.allocateFrom(node.toString()),
                    mode(0),
                    encode());
        }
    }

    /// Returns the notation of the devices cgroup, such as `c 1:3`.
    @Override
    public String toString() {
        return (block ? "b " : "c ") + major + ":" + minor;
    }

    int mode(int permissions) {
        return (block ? BLOCK : CHARACTER) | (permissions & 0777);
    }

    long encode() {
        return (minor & 0xff) | (major << 8) | ((minor & 0xfff00) << 12);
    }
}
