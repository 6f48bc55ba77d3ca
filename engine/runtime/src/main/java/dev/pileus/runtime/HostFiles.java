package dev.pileus.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Reads the small files in which Linux reports its state, such as those in `/proc` and `/sys`.
/// Paths are relative to the root directory. Missing and unreadable files yield empty results,
/// since kernels, containers and permissions differ.
public final class HostFiles {
    /// The identity mapping of all IDs, which marks the initial user namespace.
    private static final String ALL_IDS = "0\\s+0\\s+4294967295";

    private final Path root;

    /// Creates a reader that resolves paths against the given directory instead of `/`.
    public HostFiles(Path root) {
        this.root = root;
    }

    public static HostFiles ofThisHost() {
        return new HostFiles(Path.of("/"));
    }

    /// Returns a file's content as stripped UTF-8 text; empty if it is missing, unreadable or
    /// blank.
    public Optional<String> text(String path) {
        try {
            var bytes = Files.readAllBytes(at(path));
            var text = new String(bytes, StandardCharsets.UTF_8).strip();
            return text.isEmpty() ? Optional.empty() : Optional.of(text);
        } catch (IOException | SecurityException missing) {
            return Optional.empty();
        }
    }

    public List<String> lines(String path) {
        return text(path).map(text -> text.lines().toList()).orElse(List.of());
    }

    /// Returns a file's content as a decimal number; empty if it is missing or not a number.
    public OptionalLong number(String path) {
        try {
            return text(path)
                    .map(Long::parseLong)
                    .map(OptionalLong::of)
                    .orElse(OptionalLong.empty());
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    /// Whether a file holds a number other than 0.
    public boolean flag(String path) {
        return number(path).orElse(0) != 0;
    }

    public boolean exists(String path) {
        return Files.exists(at(path));
    }

    /// Returns the sorted entry names of a directory.
    public List<String> names(String directory) {
        try (var entries = Files.list(at(directory))) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (IOException | UncheckedIOException | SecurityException missing) {
            return List.of();
        }
    }

    /// Returns the last component of a path after resolving all symbolic links.
    public Optional<String> linkName(String path) {
        return target(path).map(target -> target.getFileName().toString());
    }

    /// Returns a path with all symbolic links resolved.
    public Optional<Path> target(String path) {
        try {
            return Optional.of(at(path).toRealPath());
        } catch (IOException | SecurityException missing) {
            return Optional.empty();
        }
    }

    /// Returns whether this process runs in a user namespace other than the initial one.
    public boolean isInUserNamespace() {
        return text("proc/self/uid_map").filter(map -> !map.matches(ALL_IDS)).isPresent();
    }

    /// Returns whether this process has the capability with a bit index in its effective set.
    public boolean hasCapability(int index) {
        return new BigInteger("0" + ownStatus("CapEff"), 16).testBit(index);
    }

    /// Returns a field of `/proc/self/status`; an empty string if it is missing.
    public String ownStatus(String key) {
        return lines("proc/self/status").stream()
                .filter(line -> line.startsWith(key + ":"))
                .map(line -> line.substring(key.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    private Path at(String path) {
        return root.resolve(path);
    }
}
