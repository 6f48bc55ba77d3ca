package dev.pileus.runtime.network.bridge;

import dev.pileus.runtime.network.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/// The files of a bridge in the state directory, among them the settings that were last applied.
final class BridgeFolder {
    private static final String APPLIED = "applied";
    private static final Set<PosixFilePermission> PASSABLE =
            PosixFilePermissions.fromString("rwx--x--x");

    private final Path parent;
    private final Path path;
    private final HostCommand host;

    BridgeFolder(Path stateDir, String network) {
        this.parent = stateDir.resolve("networks");
        this.path = parent.resolve(network);
        this.host = HostCommand.network(network);
    }

    Path path() {
        return path;
    }

    /// Returns the settings that were last applied in full; empty if they are unknown.
    String applied() {
        return read(APPLIED);
    }

    void saveApplied(String settings) {
        write(APPLIED, settings);
    }

    /// Creates the directory if it is missing, and marks the settings as unknown.
    void forgetApplied() {
        try {
            for (var one : List.of(parent, path)) {
                Files.createDirectories(one);
                // Makes the directory traversable, since dnsmasq reads its files as another user.
                Files.setPosixFilePermissions(one, PASSABLE);
            }
            Files.deleteIfExists(path.resolve(APPLIED));
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
    }

    /// Returns the text of a file; empty if it is missing or unreadable.
    String read(String file) {
        try {
            return Files.readString(path.resolve(file));
        } catch (IOException e) {
            return "";
        }
    }

    void write(String file, String text) {
        try {
            Files.writeString(path.resolve(file), text);
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
    }

    /// Deletes the directory, which has no subdirectories.
    void delete() {
        if (Files.notExists(path)) {
            return;
        }
        try {
            try (var entries = Files.newDirectoryStream(path)) {
                for (var entry : entries) {
                    Files.delete(entry);
                }
            }
            Files.delete(path);
        } catch (IOException e) {
            throw host.problem("cannot tidy the state directory: " + e.getMessage());
        }
    }
}
