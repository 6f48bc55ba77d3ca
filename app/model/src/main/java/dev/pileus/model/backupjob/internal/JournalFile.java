package dev.pileus.model.backupjob.internal;

import dev.pileus.api.Json;
import dev.pileus.base.internal.Retry;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.internal.DataIdentity;
import dev.pileus.model.exports.internal.ArchiveTransfer;
import dev.pileus.model.files.internal.WriterLock;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// The files of one cluster's [BackupJournal]: `journal.json`, and for run N the list of its
/// archives in `N.json` and, while it runs, the lock `N.lock`.
record JournalFile(Path directory) {
    private static final int VERSION = 1;
    private static final Retry WHILE_LOCKED =
            Retry.every(Duration.ofMillis(20)).within(Duration.ofSeconds(10)).uninterruptibly();

    /// The content of `journal.json`.
    ///
    /// @param setUpAt when the backups were first set up
    /// @param runs newest first
    record Content(
            int version,
            ClusterTraits cluster,
            Optional<BackupSetup> setup,
            Optional<JobAccess> access,
            Instant setUpAt,
            List<RecordedRun> runs) {
        Content {
            Stream.of(cluster, setup, setUpAt).forEach(Objects::requireNonNull);
            runs = List.copyOf(runs);
        }

        static Content empty(ClusterTraits cluster) {
            return new Content(
                    VERSION, cluster, Optional.empty(), Optional.empty(), Instant.EPOCH, List.of());
        }

        Content seenAs(ClusterTraits now) {
            return new Content(version, cluster.updatedBy(now), setup, access, setUpAt, runs);
        }

        Content withSetup(Optional<BackupSetup> other, Instant since) {
            return new Content(version, cluster, other, access, since, runs);
        }

        Content withAccess(JobAccess other) {
            return new Content(version, cluster, setup, Optional.of(other), setUpAt, runs);
        }

        Content withRuns(List<RecordedRun> others) {
            return new Content(version, cluster, setup, access, setUpAt, others);
        }
    }

    /// A file of a backup, and one thing that it holds.
    record Holding(DataIdentity data, String file, long bytes) {}

    String id() {
        return String.valueOf(directory.getFileName());
    }

    private Path path() {
        return directory.resolve("journal.json");
    }

    /// Returns empty if there is no file. Fails for a damaged or newer one, which is never
    /// overwritten.
    Optional<Content> read() {
        try {
            var tree = Json.mapper().readTree(Files.readAllBytes(path()));
            int version = tree.path("version").asInt(0);
            if (version != VERSION) {
                throw new FailedException(
                        Phrase.of(
                                version > VERSION
                                        ? "backupjob.file.newer"
                                        : "backupjob.file.damaged",
                                path().toString()));
            }
            return Optional.of(Json.mapper().treeToValue(tree, Content.class));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (JacksonException e) {
            throw new FailedException(Phrase.of("backupjob.file.damaged", path().toString()));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /// Reads, changes and writes the content under a lock that excludes other consoles.
    Content change(ClusterTraits cluster, UnaryOperator<Content> change) {
        var lock = new WriterLock(directory.resolve("journal.lock"));
        if (!WHILE_LOCKED.until(() -> acquire(lock))) {
            throw new FailedException(Phrase.of("backupjob.file.locked", path().toString()));
        }
        try {
            var before = read().orElse(Content.empty(cluster));
            var after = change.apply(before);
            if (!after.equals(before)) {
                AtomicFile.write(path(), Json.mapper().valueToTree(after).toPrettyString() + "\n");
                deleteUnused(before, after);
                BackupWatch.refreshAll();
            }
            return after;
        } catch (IOException e) {
            throw failed(e);
        } finally {
            lock.release();
        }
    }

    private void deleteUnused(Content before, Content after) throws IOException {
        var numbers = after.runs().stream().map(RecordedRun::number).collect(Collectors.toSet());
        for (var run : before.runs()) {
            if (!numbers.contains(run.number())) {
                Files.deleteIfExists(directory.resolve(run.number() + ".json"));
                Files.deleteIfExists(directory.resolve(run.number() + ".lock"));
            }
        }
    }

    /// Takes the lock of a run; empty if its process still holds it.
    Optional<WriterLock> lock(long run) {
        return Optional.of(new WriterLock(directory.resolve(run + ".lock"))).filter(this::acquire);
    }

    void writeHoldings(long run, List<Holding> holdings) {
        try {
            AtomicFile.write(
                    directory.resolve(run + ".json"), Json.mapper().writeValueAsString(holdings));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    List<Holding> holdings(long run) throws IOException {
        return List.of(
                Json.mapper()
                        .readValue(
                                Files.readAllBytes(directory.resolve(run + ".json")),
                                Holding[].class));
    }

    private boolean acquire(WriterLock lock) {
        try {
            return lock.acquire();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    FailedException failed(IOException failure) {
        return new FailedException(
                Phrase.of(
                        "backupjob.file.failed",
                        directory.toString(),
                        ArchiveTransfer.reason(failure)));
    }
}
