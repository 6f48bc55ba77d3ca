package dev.pileus.model.fleet;

import dev.pileus.api.Json;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// Remembers what each cluster last reported, and since when its checks have failed. No verdict
/// depends on it, so a file that cannot be used counts as absent.
final class FleetCache {
    private static final Logger LOG = LoggerFactory.getLogger(FleetCache.class);
    private static final JsonFormat<LastSeen> FORMAT =
            JsonFormat.unversioned(FleetCache::lastSeen, FleetCache::text);

    private final Path folder;

    /// What is remembered of one entry.
    record LastSeen(FleetFacts facts, Optional<Instant> unknownSince) {}

    FleetCache(Path configuration) {
        // Names the folder after the format's version, so that releases do not share files.
        folder = configuration.resolve("last-seen").resolve("1");
    }

    LastSeen read(FleetEntry entry) {
        return file(entry).readIfUsable().orElse(new LastSeen(FleetFacts.NONE, Optional.empty()));
    }

    void write(FleetEntry entry, FleetFacts facts, Optional<Instant> unknownSince) {
        var seen = new LastSeen(facts.withoutCounts().with(Optional.empty()), unknownSince);
        if (read(entry).equals(seen)) {
            return;
        }
        try {
            file(entry).write(seen);
        } catch (IOException unwritable) {
            LOG.info("The last state of {} was not saved", entry.name(), unwritable);
        }
    }

    private static LastSeen lastSeen(JsonNode saved) {
        return new LastSeen(
                FleetFacts.remembered(
                        saved.path("certificate").asString(""),
                        saved.path("identity").asString(""),
                        saved.path("server").asString("")),
                saved.path("unknown_since").stringValueOpt().map(Instant::parse));
    }

    private static String text(LastSeen seen) {
        var document =
                Json.mapper()
                        .createObjectNode()
                        .put("certificate", seen.facts().certificate())
                        .put("identity", seen.facts().identity())
                        .put("server", seen.facts().version());
        seen.unknownSince().ifPresent(since -> document.put("unknown_since", since.toString()));
        return JsonFormat.line(document);
    }

    /// Includes the pin or the address, since a name may be given to another cluster.
    private JsonFile<LastSeen> file(FleetEntry entry) {
        var server =
                entry instanceof FleetEntry.Usable(_, var connection, _)
                        ? connection
                                .pin()
                                .map(Fingerprint::hex)
                                .orElse(ConnectionNames.addressOf(connection))
                        : "";
        var id =
                UUID.nameUUIDFromBytes(
                        (entry.name() + " " + server).getBytes(StandardCharsets.UTF_8));
        return new JsonFile<>(folder.resolve(id + ".json"), FORMAT);
    }
}
