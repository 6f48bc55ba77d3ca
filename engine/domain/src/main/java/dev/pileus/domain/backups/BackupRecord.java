package dev.pileus.domain.backups;

import dev.pileus.api.Backup;

/// A backup as it is in the database.
///
/// @param file the name of its archive on the member that stores it
/// @param member that member's row ID; it stays there when its instance moves
/// @param location that member's name
/// @param whole false while its archive is being written
public record BackupRecord(String file, long member, String location, Backup shown, boolean whole) {
    public String name() {
        return shown.name();
    }
}
