package dev.pileus.domain.instances.files;

import java.time.Instant;

/// A file's attributes, as seen from inside the instance.
///
/// @param mode permissions, the lowest 12 bits
/// @param size bytes
public record FileEntry(
        FileKind kind,
        int mode,
        long uid,
        long gid,
        long size,
        Instant modified,
        Instant accessed) {

    /// The type of a file.
    public enum FileKind {
        FILE("file"),
        DIRECTORY("directory"),
        SYMLINK("symlink"),
        /// A special file, such as a device, pipe or socket, which is never opened.
        OTHER("other");

        private final String word;

        FileKind(String word) {
            this.word = word;
        }

        /// Returns the name used in the REST API.
        public String word() {
            return word;
        }
    }
}
