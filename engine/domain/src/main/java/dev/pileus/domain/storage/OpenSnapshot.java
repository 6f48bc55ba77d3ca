package dev.pileus.domain.storage;

import java.nio.file.Path;

/// The files of a snapshot, readable on the host until it is closed.
@FunctionalInterface
public interface OpenSnapshot extends AutoCloseable {
    /// Returns the host directory with the snapshot's files, which must not be written to.
    Path path();

    @Override
    default void close() {}
}
