package dev.pileus.domain.backups;

/// What an archive holds, and the directories in which Incus expects it.
public enum ArchiveKind {
    INSTANCE("container", "backup/container", "backup/snapshots"),
    VOLUME("custom", "backup/volume", "backup/volume-snapshots");

    /// The entry that describes an archive.
    public static final String INDEX = "backup/index.yaml";

    /// The entry with an instance's configuration, which outranks the copy in [#INDEX].
    public static final String INSTANCE_CONFIG = "backup/container/backup.yaml";

    private final String type;
    private final String current;
    private final String snapshots;

    ArchiveKind(String type, String current, String snapshots) {
        this.type = type;
        this.current = current;
        this.snapshots = snapshots;
    }

    /// Returns the value of `type` in the index.
    String type() {
        return type;
    }

    /// Returns the directory that holds the current files.
    public String current() {
        return current;
    }

    /// Returns the directory that holds one directory for each snapshot.
    public String snapshots() {
        return snapshots;
    }

    String snapshot(String name) {
        return snapshots + "/" + name;
    }
}
