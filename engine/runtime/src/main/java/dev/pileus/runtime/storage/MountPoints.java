package dev.pileus.runtime.storage;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.FileModes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Creates and inspects the directories on which pools and volumes are mounted.
public final class MountPoints {
    private static final Path TABLE = Path.of("/proc/self/mountinfo");
    private static final int MOUNT_POINT_FIELD = 4;
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private MountPoints() {}

    /// Creates a mount point. A missing parent directory is created with mode 0700, so that host
    /// users cannot run the programs of instances.
    public static void create(Path point) {
        try {
            var parent = Objects.requireNonNull(point.getParent());
            if (!Files.isDirectory(parent)) {
                FileModes.createDirectory(parent, "rwx------");
            }
            Files.createDirectories(point);
        } catch (IOException e) {
            throw new ApiException(
                    500, "Cannot create the mount point %s: %s".formatted(point, e.getMessage()));
        }
    }

    /// Returns whether the kernel's mount table lists a path. Does not access the mounted file
    /// system, which may hang.
    public static boolean isMounted(Path point) {
        var real = real(point);
        return all().anyMatch(real::equals);
    }

    /// Returns the mount points at and below a directory, deepest first.
    public static List<Path> below(Path folder) {
        var real = real(folder);
        return all().filter(point -> point.startsWith(real))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /// Resolves the symbolic links in a path's parent, so that it matches the kernel's mount table.
    private static Path real(Path point) {
        try {
            return Objects.requireNonNull(point.getParent())
                    .toRealPath()
                    .resolve(point.getFileName());
        } catch (IOException missing) {
            return point;
        }
    }

    private static Stream<Path> all() {
        try {
            return new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1)[MOUNT_POINT_FIELD])
                    .map(field ->
                            ESCAPE.matcher(field)
                                    .replaceAll(code ->
                                            Matcher.quoteReplacement(
                                                    Character.toString(
                                                            Integer.parseInt(code.group(1), 8)))))
                    .map(Path::of);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
