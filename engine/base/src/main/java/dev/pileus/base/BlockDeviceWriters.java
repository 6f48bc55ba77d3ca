package dev.pileus.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Finds what can write to a block device without having claimed it, as a virtual machine or a loop
/// device does. An exclusive open of the device succeeds in spite of them.
public final class BlockDeviceWriters {
    private static final int TYPE_MASK = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;

    private BlockDeviceWriters() {}

    /// Returns the names of the loop devices on these devices, and of the programs that have one of
    /// them open for writing. Readers do not count, since udev and multipathd open every disk.
    ///
    /// @param root `/`, or a folder of a test
    /// @param devices absolute paths without symbolic links
    public static List<String> of(Path root, Collection<String> devices) {
        var writers = new TreeSet<String>();
        for (var disk : entries(root.resolve("sys/block"))) {
            if (devices.contains(text(disk.resolve("loop/backing_file")))) {
                writers.add(String.valueOf(disk.getFileName()));
            }
        }
        var numbers =
                devices.stream()
                        .flatMap(device -> number(root.resolve(device.substring(1))).stream())
                        .collect(Collectors.toSet());
        for (var process : entries(root.resolve("proc"))) {
            if (entries(process.resolve("fd")).stream().anyMatch(fd -> writes(fd, numbers))) {
                writers.add(text(process.resolve("comm")));
            }
        }
        return List.copyOf(writers);
    }

    /// Follows only links into `/dev`, since a file on a dead network share would block.
    private static boolean writes(Path descriptor, Set<Object> numbers) {
        try {
            return Files.readSymbolicLink(descriptor).startsWith("/dev")
                    && number(descriptor).filter(numbers::contains).isPresent()
                    && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException closed) {
            return false;
        }
    }

    /// Returns the number of a block device, which is the same in all mount namespaces.
    private static Optional<Object> number(Path device) {
        try {
            return ((int) Files.getAttribute(device, "unix:mode") & TYPE_MASK) == BLOCK_DEVICE
                    ? Optional.of(Files.getAttribute(device, "unix:rdev"))
                    : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    private static List<Path> entries(Path folder) {
        try (var entries = Files.list(folder)) {
            return entries.toList();
        } catch (IOException | UncheckedIOException gone) {
            return List.of();
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException gone) {
            return "";
        }
    }
}
