package dev.pileus.domain.instances.files;

/// Signals that a file operation in an instance has failed.
public final class FileProblem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /// Creates the exception for a failed file operation in an instance.
    ///
    /// @param words the message for users, such as `directory not empty`
    public FileProblem(Kind kind, String words) {
        super(words);
        this.kind = kind;
    }

    /// The categories of failure that clients distinguish.
    public enum Kind {
        /// The path does not exist, or one of its parents is not a directory.
        ABSENT,
        /// The path already exists, or the directory is not empty.
        PRESENT,
        /// The operation is not permitted.
        DENIED,
        /// The file operation failed for a reason other than a missing path, an existing path or
        /// permissions.
        IMPOSSIBLE
    }

    public Kind kind() {
        return kind;
    }

    public String words() {
        return String.valueOf(getMessage());
    }
}
