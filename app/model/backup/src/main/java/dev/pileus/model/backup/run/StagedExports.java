package dev.pileus.model.backup.run;

import dev.pileus.api.Json;
import dev.pileus.base.LimitedInput;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.archives.ArchiveExport;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.OwnerFiles;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// The journal of the temporary backups and snapshots that runs into one store create on servers.
/// Each is noted in a file before it is requested. Only noted ones are ever deleted, so never a
/// user's, nor that of a run into another store. The caller holds the store's lock.
///
/// @param cluster the fingerprint of the cluster's certificate
public record StagedExports(BackupStore store, ServerApi api, String cluster, InstantSource time)
        implements ArchiveExport.Staging {
    private static final int VERSION = 1;
    private static final Pattern SNAPSHOT = Pattern.compile("pileus-backup-[0-9a-f]{12}");
    private static final Pattern NOTE =
            Pattern.compile("\\.(pileus-[0-9a-f-]{36}|" + SNAPSHOT + ")\\.staged");

    /// The age from which the server has deleted a backup itself, since it has expired.
    private static final Duration EXPIRED = Duration.ofDays(2);

    private static final Logger LOG = LoggerFactory.getLogger(StagedExports.class);

    private record Note(int version, String cluster, Instant createdAt, ExportSource source) {
        Note {
            Stream.of(cluster, createdAt, source).forEach(Objects::requireNonNull);
        }
    }

    /// Notes a backup that is about to be requested, and returns its name.
    @Override
    public String add(ExportSource source) throws IOException {
        return note("pileus-" + UUID.randomUUID(), source);
    }

    /// Notes a snapshot likewise. Its name is short, since LVM limits that of a volume.
    String addSnapshot(ExportSource source) throws IOException {
        return note("pileus-backup-" + UUID.randomUUID().toString().substring(24), source);
    }

    /// Sends the request for a noted snapshot, and drops the note if it is forbidden: nothing was
    /// created, and the deletion would be forbidden too.
    <T> T request(String name, Supplier<T> request) {
        try {
            return request.get();
        } catch (ClientException failed) {
            if (failed.isRefusal(HttpURLConnection.HTTP_FORBIDDEN) || failed.isUnauthenticated()) {
                try {
                    Files.delete(file(name));
                } catch (IOException kept) {
                    failed.addSuppressed(kept);
                }
            }
            throw failed;
        }
    }

    /// Returns whether a snapshot is of a run into any store.
    public static boolean isTemporarySnapshot(String name) {
        return SNAPSHOT.matcher(name).matches();
    }

    private String note(String name, ExportSource source) throws IOException {
        OwnerFiles.write(
                file(name),
                Json.mapper()
                        .writeValueAsString(new Note(VERSION, cluster, time.instant(), source)));
        return name;
    }

    /// Deletes all that is noted for this cluster, and returns how many may remain.
    int clearAll() {
        return (int)
                BackupFolder.entries(store.workspace()).stream()
                        .map(entry -> NOTE.matcher(String.valueOf(entry.getFileName())))
                        .filter(Matcher::matches)
                        .filter(note -> !clear(note.group(1)))
                        .count();
    }

    /// Deletes a backup and then its note; returns false if it may remain. Keeps the note of one
    /// that is not found, which a server that is still packing may list later.
    @Override
    public boolean clear(String name) {
        try {
            var note = read(name);
            if (note.isPresent() && note.get().createdAt().plus(EXPIRED).isAfter(time.instant())) {
                if (note.get().version() != VERSION || !note.get().cluster().equals(cluster)) {
                    return true;
                }
                delete(note.get().source(), name);
            }
            Files.delete(file(name));
            return true;
        } catch (ClientException | IOException failed) {
            LOG.debug("Cannot clear the temporary backup {}: {}", name, failed.getMessage());
            return failed instanceof ClientException refusal && refusal.isNotFound();
        }
    }

    private void delete(ExportSource source, String name) {
        if (isTemporarySnapshot(name)) {
            api.collections()
                    .at(source.member())
                    .delete(source.path("snapshots", name), source.project());
        } else {
            api.backups().delete(source, name);
        }
    }

    /// Reads a note; empty if its run ended while writing it, before any request.
    private Optional<Note> read(String name) throws IOException {
        try {
            return Optional.ofNullable(
                    Json.mapper().readValue(LimitedInput.document(file(name)), Note.class));
        } catch (JacksonException unfinished) {
            return Optional.empty();
        }
    }

    private Path file(String name) {
        return store.workspace().resolve("." + name + ".staged");
    }
}
