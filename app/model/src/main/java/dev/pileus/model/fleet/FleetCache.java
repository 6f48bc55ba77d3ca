package dev.pileus.model.fleet;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Remembers what each cluster last reported, and since when its checks have failed. No verdict
/// depends on it, so a file that cannot be used counts as absent.
final class FleetCache {
    private static final Logger LOG = LoggerFactory.getLogger(FleetCache.class);

    private final Path folder;

    /// What is remembered of one entry.
    record LastSeen(FleetFacts facts, Optional<Instant> unknownSince) {}

    FleetCache(Path configuration) {
        // Names the folder after the format's version, so that releases do not share files.
        folder = configuration.resolve("last-seen").resolve("1");
    }

    LastSeen read(FleetEntry entry) {
        try {
            var saved = Json.mapper().readTree(LimitedInput.document(file(entry)));
            return new LastSeen(
                    FleetFacts.remembered(
                            saved.path("certificate").asString(""),
                            saved.path("identity").asString(""),
                            saved.path("server").asString("")),
                    saved.path("unknown_since").stringValueOpt().map(Instant::parse));
        } catch (IOException | JacksonException | DateTimeParseException unusable) {
            return new LastSeen(FleetFacts.NONE, Optional.empty());
        }
    }

    void write(FleetEntry entry, FleetFacts facts, Optional<Instant> unknownSince) {
        if (read(entry)
                .equals(new LastSeen(facts.withoutCounts().with(Optional.empty()), unknownSince))) {
            return;
        }
        var document =
                Json.mapper()
                        .createObjectNode()
                        .put("certificate", facts.certificate())
                        .put("identity", facts.identity())
                        .put("server", facts.version());
        unknownSince.ifPresent(since -> document.put("unknown_since", since.toString()));
        try {
            DurableFiles.writePrivate(file(entry), document + "\n");
        } catch (IOException unwritable) {
            LOG.info("The last state of {} was not saved", entry.name(), unwritable);
        }
    }

    /// Includes the pin or the address, since a name may be given to another cluster.
    private Path file(FleetEntry entry) {
        var server =
                entry instanceof FleetEntry.Usable(_, var connection, _)
                        ? connection
                                .pin()
                                .map(Fingerprint::hex)
                                .orElse(ConnectionNames.addressOf(connection))
                        : "";
        return folder.resolve(
                UUID.nameUUIDFromBytes(
                                (entry.name() + " " + server).getBytes(StandardCharsets.UTF_8))
                        + ".json");
    }
}
