package dev.pileus.runtime.apparmor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Builds the path patterns of AppArmor rules.
final class PathGlobs {
    private PathGlobs() {}

    /// Returns the pattern of an existing file, with links resolved as the kernel does. Each byte
    /// that could be syntax becomes the wildcard `?`, so a path cannot inject rules.
    static String of(Path file) {
        try {
            var bytes = file.toRealPath().toString().getBytes(StandardCharsets.UTF_8);
            return new String(bytes, StandardCharsets.ISO_8859_1).replaceAll("[^\\w/.-]", "?");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the pattern of the paths below a directory that diverge from all given prefixes.
    /// AppArmor has no negation, and no rule makes an exception to a `deny`.
    ///
    /// @param directory ends with a slash
    /// @param prefixes relative paths, of which none begins with another
    static String except(String directory, String... prefixes) {
        var followers = new TreeMap<String, Set<String>>();
        for (var prefix : prefixes) {
            for (var i = 0; i < prefix.length(); i++) {
                followers
                        .computeIfAbsent(prefix.substring(0, i), _ -> new TreeSet<>())
                        .add(prefix.substring(i, i + 1));
            }
        }
        return followers.entrySet().stream()
                .map(stem -> stem.getKey() + "[^" + String.join("", stem.getValue()) + "]")
                .collect(Collectors.joining(",", directory + "{", "}**"));
    }
}
