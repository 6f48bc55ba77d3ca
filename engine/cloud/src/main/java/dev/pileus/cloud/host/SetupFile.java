package dev.pileus.cloud.host;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/// Stores the [SetupRecord] so that it survives a power failure.
final class SetupFile {
    private static final int VERSION = 1;

    private final Path folder;
    private final Path file;

    SetupFile(SystemFiles files) {
        folder = files.path("/var/lib/pileus/cloud");
        file = folder.resolve("setup.json");
    }

    private record Stored(int version, SetupRecord setup) {}

    /// Reads the stored set-up record; empty if there is no file.
    ///
    /// @throws CloudException if the file is damaged or of a later version
    Optional<SetupRecord> read() {
        try {
            var json = Json.mapper().readTree(Files.readString(file));
            if (json.path("version").asInt(0) > VERSION) {
                throw CloudException.of("host.record.newer", file.toString());
            }
            if (!json.path("setup").isObject()) {
                throw CloudException.of("host.record.damaged", file.toString());
            }
            return Optional.of(Json.mapper().treeToValue(json, Stored.class).setup());
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException | JacksonException e) {
            throw new CloudException(Notice.error("host.record.damaged", file.toString()), e);
        }
    }

    /// Returns the stored record of the set-up with that id, and fails if that set-up has not begun
    /// on this server.
    SetupRecord require(String setupId) {
        return read().filter(setup -> setup.spec().id().equals(setupId))
                .orElseThrow(() -> CloudException.of("host.record.other"));
    }

    void write(SetupRecord setup) {
        try {
            // Creates /var/lib/pileus/cloud with the default mode, not a private one: containers
            // must traverse /var/lib/pileus to reach the engine's folder.
            Files.createDirectories(folder);
            DurableFiles.writePrivate(
                    file, Json.mapper().writeValueAsString(new Stored(VERSION, setup)));

        } catch (IOException e) {
            throw new CloudException(
                    Notice.error("host.record.unwritable", file.toString(), e.toString()), e);
        }
    }
}
