package dev.pileus.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Reads the text files that are packaged beside classes.
public final class PackagedText {
    private PackagedText() {}

    /// Returns a resource, decoded as UTF-8; empty if there is none.
    public static Optional<String> find(Class<?> beside, String name) {
        try (var stream = beside.getResourceAsStream(name)) {
            return stream == null
                    ? Optional.empty()
                    : Optional.of(new String(stream.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + name, e);
        }
    }

    /// Returns a resource that every build has.
    public static String read(Class<?> beside, String name) {
        return find(beside, name)
                .orElseThrow(() -> new IllegalStateException(name + " is missing in this build"));
    }
}
