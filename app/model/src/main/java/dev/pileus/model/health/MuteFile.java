package dev.pileus.model.health;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.model.connections.DamagedFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The JSON file of a [MuteBook].
final class MuteFile {
    private static final int VERSION = 1;

    /// The monitor that serialises this process's threads before they take the file lock, which
    /// belongs to the whole process.
    private static final Object IN_PROCESS = new Object();

    private final Path file;
    private volatile Optional<Path> setAside = Optional.empty();

    MuteFile(Path file) {
        this.file = file;
    }

    /// Thrown for a file of a later format, which is left untouched.
    static final class NewerException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    Path path() {
        return file;
    }

    /// Returns where a damaged file was moved, if one was found.
    Optional<Path> setAside() {
        return setAside;
    }

    /// Reads the muted findings; returns none if the file is missing or damaged.
    List<Mute> read() throws IOException {
        try {
            var document = Json.mapper().readTree(LimitedInput.document(file));
            if (document.path("version").asLong(0) > VERSION) {
                throw new NewerException();
            }
            if (document.path("version").asLong(0) != VERSION
                    || !document.path("mutes").isArray()) {
                throw new IllegalArgumentException("Not a file of mutes");
            }
            return document.path("mutes").valueStream().map(MuteFile::mute).toList();
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (JacksonException | IllegalArgumentException | DateTimeParseException damaged) {
            setAside = Optional.of(DamagedFiles.setAside(file));
            return List.of();
        }
    }

    /// Reads, changes and writes the muted findings under a file lock that excludes other consoles.
    void change(UnaryOperator<List<Mute>> change) throws IOException {
        var lock = Path.of(file + ".lock");
        synchronized (IN_PROCESS) {
            if (Files.notExists(lock)) {
                DurableFiles.writePrivate(lock, "");
            }
            try (var channel = FileChannel.open(lock, StandardOpenOption.WRITE);
                    var _ = channel.lock()) {
                write(change.apply(read()));
            }
        }
    }

    private void write(List<Mute> mutes) throws IOException {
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
        DurableFiles.writePrivate(file, document.toPrettyString() + "\n");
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
