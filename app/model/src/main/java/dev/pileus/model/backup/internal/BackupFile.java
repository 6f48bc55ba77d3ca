package dev.pileus.model.backup.internal;

import java.util.regex.Pattern;

/// A file of a backup beside the archives: its settings, or a part of an image.
///
/// @param file relative to the backup's folder
public record BackupFile(String file, long bytes, String sha256) {
    private static final Pattern PATH = Pattern.compile("settings\\.json|images/\\w+\\.\\w+");

    public BackupFile {
        if (!PATH.matcher(file).matches() || !sha256.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("Not a file of a backup: " + file);
        }
    }
}
