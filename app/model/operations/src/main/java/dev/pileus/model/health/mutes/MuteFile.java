package dev.pileus.model.health.mutes;

import dev.pileus.api.Json;
import dev.pileus.base.Retry;
import dev.pileus.model.files.DamagedFiles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.files.JsonFormat.DamagedException;
import dev.pileus.model.files.JsonFormat.NewerException;
import dev.pileus.model.health.Severity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/// The JSON file of a [MuteBook].
final class MuteFile {
    private static final int VERSION = 1;
    private static final JsonFormat<List<Mute>> FORMAT =
            JsonFormat.versioned(VERSION, MuteFile::mutes, MuteFile::text);
    private static final Retry UNTIL_FREE = Retry.every(Duration.ofMillis(20)).uninterruptibly();

    private final JsonFile<List<Mute>> file;
    private volatile Optional<Path> setAside = Optional.empty();

    MuteFile(Path file) {
        this.file = new JsonFile<>(file, FORMAT);
    }

    Path path() {
        return file.path();
    }

    /// Returns where a damaged file was moved, if one was found.
    Optional<Path> setAside() {
        return setAside;
    }

    /// Reads the muted findings; returns none if the file is missing or damaged.
    ///
    /// @throws NewerException for a file of a later format, which is left untouched
    List<Mute> read() throws IOException {
        try {
            return file.read().orElse(List.of());
        } catch (DamagedException damaged) {
            setAside = Optional.of(DamagedFiles.setAside(file.path()));
            return List.of();
        }
    }

    /// Reads, changes and writes the muted findings under a file lock that excludes other consoles.
    void change(UnaryOperator<List<Mute>> change) throws IOException {
        try (var _ = file.lock(UNTIL_FREE).orElseThrow()) {
            file.write(change.apply(read()));
        }
    }

    private static String text(List<Mute> mutes) {
        var document = Json.mapper().createObjectNode().put("version", VERSION);
        var entries = document.putArray("mutes");
        mutes.forEach(mute ->
                entries.addObject()
                        .put("code", mute.code())
                        .put("subject", mute.subject())
                        .put("severity", mute.severity().word())
                        .put("magnitude", mute.magnitude())
                        .put("since", mute.since().toString())
                        .put("until", mute.until().toString()));
        return JsonFormat.indented(document);
    }

    private static List<Mute> mutes(JsonNode document) {
        JsonFormat.requireIntact(document.path("mutes").isArray());
        return document.path("mutes").valueStream().map(MuteFile::mute).toList();
    }

    private static Mute mute(JsonNode entry) {
        return new Mute(
                entry.required("code").stringValue(),
                entry.required("subject").stringValue(),
                Severity.valueOf(entry.required("severity").asString().toUpperCase(Locale.ROOT)),
                entry.required("magnitude").longValue(),
                Instant.parse(entry.required("since").asString()),
                Instant.parse(entry.required("until").asString()));
    }
}
