package dev.pileus.runtime.posix;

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

    int mode(int permissions) {
        return (block ? BLOCK : CHARACTER) | (permissions & 0777);
    }

    long encode() {
        return (minor & 0xff) | (major << 8) | ((minor & 0xfff00) << 12);
    }
}
