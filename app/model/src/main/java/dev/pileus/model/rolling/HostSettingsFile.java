package dev.pileus.model.rolling;

import dev.pileus.api.Json;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The JSON file of one cluster's [HostSettings]. Failures are [RollingRunner.RefusedException]s.
///
/// @param connection the name of the connection, by which settings that were saved under an earlier
///   cluster certificate are noticed
/// @param addresses its HTTPS addresses, which do the same after it was renamed
record HostSettingsFile(Path file, String connection, List<String> addresses) {
    private static final int VERSION = 1;
    private static final JsonFormat<Saved> FORMAT =
            JsonFormat.versioned(VERSION, HostSettingsFile::saved, JsonFormat::indented);

    private record Saved(
            int version, String connection, List<String> addresses, HostSettings settings) {}

    /// Returns the statements. A file that may hold a gate command is never passed over.
    HostStatements statements() {
        try {
            return read().map(saved ->
                            new HostStatements(saved.elsewhere(), saved.gate(), Optional.empty()))
                    .orElseGet(() ->
                            new HostStatements(
                                    Set.of(),
                                    "",
                                    earlierGate()
                                            .map(old ->
                                                    Phrase.of(
                                                            "services.file.earlier",
                                                            old.toString()))));
        } catch (RollingRunner.RefusedException unusable) {
            return new HostStatements(
                    Set.of(), "", Optional.of(unusable.remarks().getFirst().headline()));
        }
    }

    Optional<HostSettings> read() {
        try {
            return new JsonFile<>(file, FORMAT).read().map(Saved::settings);
        } catch (IOException unusable) {
            throw new RollingRunner.RefusedException(
                    Phrase.of("services.file.unusable", file.toString()));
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
            throw new RollingRunner.RefusedException(
                    Phrase.of(
                            "services.file.unwritable", file.toString(), ErrorTexts.plain(failed)));
        }
    }

    private static void requireUsable(HostSettings settings) {
        if (!settings.stateDirectory().startsWith("/")) {
            throw new RollingRunner.RefusedException(Phrase.of("rollingrun.obstacle.directory"));
        }
        var access = settings.access();
        if (Stream.concat(Stream.of(access.usual()), access.exceptions().values().stream())
                .anyMatch(host ->
                        host.way() == HostAccess.Way.SSH
                                && !Templates.namesHost(host.destination().strip()))) {
            throw new RollingRunner.RefusedException(Phrase.of("services.file.destination"));
        }
    }

    /// Returns the gate command that was saved under an earlier certificate; blank if none.
    String earlierGateCommand() {
        return earlierGate().map(this::ownGate).orElse("");
    }

    private Optional<Path> earlierGate() {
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
