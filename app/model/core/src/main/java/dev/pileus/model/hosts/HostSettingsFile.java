package dev.pileus.model.hosts;

import dev.pileus.api.Json;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The JSON file of one cluster's [HostSettings]. Failures are [RefusedException]s.
///
/// @param connection the name of the connection, by which settings that were saved under an earlier
///   cluster certificate are noticed
/// @param addresses its HTTPS addresses, which do the same after it was renamed
public record HostSettingsFile(Path file, String connection, List<String> addresses) {
    private static final int VERSION = 1;
    private static final JsonFormat<Saved> FORMAT =
            JsonFormat.versioned(VERSION, HostSettingsFile::saved, JsonFormat::indented);

    private record Saved(
            int version, String connection, List<String> addresses, HostSettings settings) {}

    public Optional<HostSettings> read() {
        try {
            return new JsonFile<>(file, FORMAT).read().map(Saved::settings);
        } catch (IOException unusable) {
            throw new RefusedException(Phrase.of("services.file.unusable", file.toString()));
        }
    }

    private static Saved saved(JsonNode document) {
        JsonFormat.requireIntact(document.path("settings").isObject());
        return Json.mapper().treeToValue(document, Saved.class);
    }

    /// Replaces the settings. A file that cannot be read is left as it is.
    void write(HostSettings settings) {
        read();
        requireUsable(settings);
        try {
            new JsonFile<>(file, FORMAT).write(new Saved(VERSION, connection, addresses, settings));
        } catch (IOException failed) {
            var why =
                    Objects.requireNonNullElse(
                            failed.getMessage(), failed.getClass().getSimpleName());
            throw new RefusedException(Phrase.of("services.file.unwritable", file.toString(), why));
        }
    }

    private static void requireUsable(HostSettings settings) {
        if (!settings.stateDirectory().startsWith("/")) {
            throw new RefusedException(Phrase.of("rollingrun.obstacle.directory"));
        }
        var access = settings.access();
        if (Stream.concat(Stream.of(access.usual()), access.exceptions().values().stream())
                .anyMatch(host ->
                        host.way() == HostAccess.Way.SSH
                                && !SshArguments.namesHost(host.destination()))) {
            throw new RefusedException(Phrase.of("services.file.destination"));
        }
    }

    /// Returns the gate command that was saved under an earlier certificate; blank if none.
    String earlierGateCommand() {
        return earlierGate().map(this::ownGate).orElse("");
    }

    /// Returns the file that holds a gate command for an earlier certificate of this connection.
    public Optional<Path> earlierGate() {
        try (var files = Files.list(file.resolveSibling(""))) {
            return files.filter(other -> !ownGate(other).isBlank()).findFirst();
        } catch (IOException noFolder) {
            return Optional.empty();
        }
    }

    private String ownGate(Path other) {
        try {
            var document = Json.mapper().readTree(other);
            return document.path("connection").asString("").equals(connection)
                            || document.path("addresses")
                                    .valueStream()
                                    .anyMatch(one -> addresses.contains(one.asString("")))
                    ? document.at("/settings/gate").asString("")
                    : "";
        } catch (JacksonException damaged) {
            return "";
        }
    }
}
