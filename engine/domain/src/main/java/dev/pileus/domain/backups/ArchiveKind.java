package dev.pileus.domain.backups;

/// Whether a backup archive holds an instance or a custom volume, with the directories in which
/// Incus expects its files.
public enum ArchiveKind {
    INSTANCE("container", "backup/container", "backup/snapshots"),
    VOLUME("custom", "backup/volume", "backup/volume-snapshots");

    /// The path of the archive entry that describes the backup.
    public static final String INDEX = "backup/index.yaml";

    /// The path of the archive entry with an instance's configuration, which takes precedence over
    /// the copy in [#INDEX].
    public static final String INSTANCE_CONFIG = "backup/container/backup.yaml";

    private final String type;
    private final String current;
    private final String snapshots;

    ArchiveKind(String type, String current, String snapshots) {
        this.type = type;
        this.current = current;
        this.snapshots = snapshots;
    }

    /// Returns the value of `type` in the archive's `index.yaml`.
    String type() {
        return type;
    }

    /// Returns the archive directory that holds the current files of the instance or volume, as
    /// opposed to its snapshots.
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
