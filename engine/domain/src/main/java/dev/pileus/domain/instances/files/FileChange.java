package dev.pileus.domain.instances.files;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// The file attributes to change; absent ones are left unchanged.
///
/// @param mode permissions, the lowest 12 bits
public record FileChange(
        OptionalLong size,
        OptionalLong uid,
        OptionalLong gid,
        OptionalInt mode,
        Optional<Times> times) {
    /// A file's access and modification times.
    public record Times(Instant accessed, Instant modified) {}
}
