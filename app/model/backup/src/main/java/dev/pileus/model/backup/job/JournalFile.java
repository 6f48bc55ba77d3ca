package dev.pileus.model.backup.job;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.base.Retry;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.run.Consistency.Mode;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.files.JsonFormat.DamagedException;
import dev.pileus.model.files.JsonFormat.NewerException;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The files of one cluster's [BackupJournal]: `journal.json`, and for run N the list of its
/// archives in `N.json` and, while it runs, the lock `N.lock`.
record JournalFile(Path directory) {
    private static final int VERSION = 5;
    private static final JsonFormat<Content> FORMAT =
            JsonFormat.versioned(
                    VERSION, JournalFile::content, content -> JsonFormat.indented(tree(content)));
    private static final Retry WHILE_LOCKED =
            Retry.every(Duration.ofMillis(20)).within(Duration.ofSeconds(10)).uninterruptibly();

    /// The content of `journal.json`.
    ///
    /// @param runs newest first
    record Content(JournalCluster cluster, List<SavedSchedule> schedules, List<RecordedRun> runs) {
        Content {
            Objects.requireNonNull(cluster, "cluster");
            schedules = List.copyOf(schedules);
            runs = List.copyOf(runs);
        }

        static Content empty(JournalCluster cluster) {
            return new Content(cluster, List.of(), List.of());
        }

        Content seenAs(JournalCluster now) {
            return new Content(cluster.updatedBy(now), schedules, runs);
        }

        Content withSchedules(Collection<SavedSchedule> others) {
            return new Content(cluster, List.copyOf(others), runs);
        }

        Content withRuns(List<RecordedRun> others) {
            return new Content(cluster, schedules, others);
        }
    }

    /// A file of a backup, and one thing that it holds.
    ///
    /// @param readWhileRunning false also if the run was of a release that did not record it
    record Holding(DataIdentity data, String file, long bytes, boolean readWhileRunning) {}

    String id() {
        return String.valueOf(directory.getFileName());
    }

    private JsonFile<Content> json() {
        return new JsonFile<>(
                directory.resolve("journal.json"), FORMAT, directory.resolve("journal.lock"));
    }

    /// Returns empty if there is no file. Fails for a damaged or newer one, which is never
    /// overwritten.
    Optional<Content> read() {
        try {
            return json().read();
        } catch (NewerException newer) {
            throw refused("backupjob.file.newer");
        } catch (DamagedException damaged) {
            throw refused("backupjob.file.damaged");
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private static Content content(JsonNode tree) {
        int version = tree.path("version").asInt();
        if (version == 1 && tree instanceof ObjectNode fields) {
            var only = fields.deepCopy().retain("setup", "access", "set_up_at");
            fields.putArray("schedules")
                    .addAll(only.hasNonNull("setup") ? List.of(only) : List.of());
        }
        if (version < 5) {
            // These versions stored `snapshot` also if the user had chosen no mode.
            for (var saved : tree.path("schedules")) {
                if (saved.at("/setup/consistency") instanceof ObjectNode consistency
                        && consistency.path("mode").asString("").equals(Mode.SNAPSHOT.id())) {
                    consistency.put("mode", Mode.AUTO.id());
                }
            }
        }
        return Json.mapper().treeToValue(tree, Content.class);
    }

    /// Reads, changes and writes the content under a lock that excludes other consoles.
    Content change(JournalCluster cluster, UnaryOperator<Content> change) {
        try (var _ =
                json().lock(WHILE_LOCKED).orElseThrow(() -> refused("backupjob.file.locked"))) {
            var before = read().orElse(Content.empty(cluster));
            var after = change.apply(before);
            if (!after.equals(before)) {
                json().write(after);
                deleteUnused(before, after);
                BackupWatch.refreshAll();
            }
            return after;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /// Uses version 1, with its one schedule at the top level, where that loses nothing: a timer
    /// may still start an earlier release. That would take the repository of a schedule for a
    /// folder, so such a schedule needs version 3. The runs into one merely do not count there.
    /// Tags need version 4, also those of a run, which would count as a backup of everything. The
    /// default consistency is left out. Otherwise `auto` and `snapshot` need version 5.
    private static ObjectNode tree(Content content) {
        boolean plain =
                content.schedules().stream()
                        .map(SavedSchedule::setup)
                        .allMatch(one ->
                                one.name().equals(BackupSetup.DEFAULT)
                                        && !one.isTest()
                                        && one.consistency().equals(Consistency.DEFAULT));
        boolean restic = content.schedules().stream().anyMatch(one -> one.setup().usesRepository());
        boolean tagged =
                Stream.concat(
                                content.schedules().stream().map(one -> one.setup().scope()),
                                content.runs().stream().map(RecordedRun::scope))
                        .anyMatch(scope -> !scope.tags().isEmpty());
        boolean chosen =
                content.schedules().stream()
                        .map(saved -> saved.setup().consistency())
                        .filter(Predicate.not(Consistency.DEFAULT::equals))
                        .map(Consistency::mode)
                        .anyMatch(Set.of(Mode.AUTO, Mode.SNAPSHOT)::contains);
        int version = chosen ? VERSION : tagged ? 4 : restic ? 3 : plain ? 1 : 2;
        var tree = Json.mapper().createObjectNode().put("version", version);
        tree.setAll(Json.mapper().<ObjectNode>valueToTree(content));
        var standard = Json.mapper().valueToTree(Consistency.DEFAULT);
        for (var saved : tree.path("schedules")) {
            if (saved.at("/setup/consistency").equals(standard)) {
                ((ObjectNode) saved.path("setup")).remove("consistency");
            }
        }
        if (version == 1) {
            tree.putNull("setup").putNull("access").put("set_up_at", Instant.EPOCH.toString());
            tree.remove("schedules").forEach(only -> tree.setAll((ObjectNode) only));
        }
        return tree;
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
        var lock = new WriterLock(directory.resolve(run + ".lock"));
        try {
            return lock.acquire() ? Optional.of(lock) : Optional.empty();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    void writeHoldings(long run, List<Holding> holdings) {
        try {
            DurableFiles.writePrivate(
                    directory.resolve(run + ".json"), Json.mapper().writeValueAsString(holdings));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    List<Holding> holdings(long run) throws IOException {
        return List.of(
                Json.mapper()
                        .readValue(
                                LimitedInput.document(directory.resolve(run + ".json")),
                                Holding[].class));
    }

    private FailedException refused(String key) {
        return new FailedException(Phrase.of(key, json().path().toString()));
    }

    FailedException failed(IOException failure) {
        return new FailedException(
                Phrase.of(
                        "backupjob.file.failed",
                        directory.toString(),
                        ArchiveTransfer.reason(failure)));
    }
}
