package dev.pileus.model.backup.restore;

import dev.pileus.base.Sha256;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.files.JsonFormat.DamagedException;
import dev.pileus.model.files.JsonFormat.NewerException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Remembers on this computer what unfinished restores have created in one cluster, so that the
/// next run can tell it from an object that only has the same name. Methods block.
record RestoreJournal(Path directory) {
    private static final int VERSION = 1;
    private static final JsonFormat<Entry> FORMAT =
            JsonFormat.ofRecord(VERSION, Entry.class, JsonFormat::line);

    /// The record of one object.
    ///
    /// @param archive the checksum of its archive; empty for a definition
    /// @param identity its UUID and creation time, or what was known of them before it was created
    record Entry(int version, ApiObject object, String archive, boolean done, String identity) {
        Entry {
            Stream.of(object, archive, identity).forEach(Objects::requireNonNull);
        }
    }

    static RestoreJournal of(Path configuration, ClusterImage image) {
        var cluster = new ClusterRegistry(configuration).read().of(image);
        return new RestoreJournal(
                cluster.locate(name -> configuration.resolve("restores", hash(name))));
    }

    /// Records the intent to create an object whose name is free.
    ///
    /// @param uuid the one that it will have; empty if unknown
    void begin(ApiObject object, String archive, String uuid) {
        write(new Entry(VERSION, object, archive, false, uuid));
    }

    void end(ApiObject object, String archive, ServerApi server) {
        write(new Entry(VERSION, object, archive, true, identity(object.get(server).value())));
    }

    void forget(ApiObject object) {
        try {
            Files.deleteIfExists(file(object));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Returns the entry of an object if the server still has that very object.
    Optional<Entry> find(ApiObject object, ServerApi server) {
        return read(file(object)).filter(entry -> isCurrent(entry, server));
    }

    /// Works as [#find], for all objects.
    Map<ApiObject, Entry> findAll(ServerApi server) {
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .flatMap(file -> read(file).stream())
                    .filter(entry -> isCurrent(entry, server))
                    .collect(Collectors.toMap(Entry::object, entry -> entry, (first, _) -> first));
        } catch (NoSuchFileException none) {
            return Map.of();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static boolean isCurrent(Entry entry, ServerApi server) {
        try {
            return entry.object()
                    .find(server)
                    .filter(found -> identity(found).startsWith(entry.identity()))
                    .isPresent();
        } catch (ClientException failure) {
            // An instance or volume on an offline member cannot be compared, so its name counts as
            // taken.
            if (!entry.archive().isEmpty() && failure.failure() instanceof Failure.Refused) {
                return false;
            }
            throw failure;
        }
    }

    private static String identity(JsonNode object) {
        return object.path("config").path(Twins.UUID_KEY).asString("")
                + " "
                + object.path("created_at").asString("");
    }

    private Optional<Entry> read(Path file) {
        try {
            return new JsonFile<>(file, FORMAT).read();
        } catch (DamagedException | NewerException foreign) {
            throw new FailedException(Phrase.of("restore.journal.foreign", file.toString()));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void write(Entry entry) {
        try {
            new JsonFile<>(file(entry.object()), FORMAT).write(entry);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private Path file(ApiObject object) {
        return directory.resolve(
                hash(
                                String.join("/", object.path())
                                        + "\n"
                                        + object.project()
                                        + "\n"
                                        + object.member())
                        + ".json");
    }

    private static String hash(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, 32);
    }

    private FailedException failure(IOException cause) {
        return new FailedException(
                Phrase.of(
                        "restore.journal.unusable",
                        directory.toString(),
                        ArchiveTransfer.reason(cause)));
    }
}
