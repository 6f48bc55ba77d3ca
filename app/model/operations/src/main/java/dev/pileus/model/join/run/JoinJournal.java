package dev.pileus.model.join.run;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.base.Retry;
import dev.pileus.base.Sha256;
import dev.pileus.model.archives.ArchiveTransfer;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the intent of an unfinished join or replacement on this computer, readable by its user
/// alone. Methods block, and throw a [FailedException] if the file cannot be used.
public record JoinJournal(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(JoinJournal.class);
    private static final int VERSION = 2;
    private static final String SUFFIX = ".json";
    private static final JsonFormat<Entry> FORMAT =
            JsonFormat.ofRecord(VERSION, Entry.class, JsonFormat::line);

    /// How far a run has come. Each step reads from the servers whether it is still needed.
    public enum Stage {
        BEGUN,
        /// The old member has left, so a member of its name is another one.
        REMOVED,
        /// The server may have been asked to join.
        JOINING,
        /// The cluster has the records of what the disks hold, with their settings.
        RECOVERED
    }

    /// The content of the file.
    ///
    /// @param finished the steps after the join that a failed run has completed
    /// @param additions null unless this attempt has asked for the join; version 1 has none
    public record Entry(
            int version,
            Stage stage,
            JoinIntent intent,
            Set<String> finished,
            @Nullable JoinAdditions additions) {
        public Entry {
            finished = Set.copyOf(finished);
            Stream.of(stage, intent).forEach(Objects::requireNonNull);
        }

        public boolean hasReached(Stage other) {
            return stage.compareTo(other) >= 0;
        }
    }

    public static JoinJournal of(Path configuration, ClusterImage cluster, String member) {
        return new JoinJournal(folder(configuration, cluster).resolve(hash(member) + SUFFIX));
    }

    /// Returns the unfinished runs of a cluster, without those that cannot be read.
    public static List<Entry> unfinished(Path configuration, ClusterImage cluster) {
        var entries = new ArrayList<Entry>();
        try (var files = Files.newDirectoryStream(folder(configuration, cluster), "*" + SUFFIX)) {
            for (var file : files) {
                try {
                    new JoinJournal(file).read().ifPresent(entries::add);
                } catch (FailedException unreadable) {
                    LOG.warn("Cannot read {}", file);
                }
            }
        } catch (IOException none) {
            LOG.debug("No joins are recorded: {}", none.toString());
        }
        return entries;
    }

    public Optional<Entry> read() {
        try {
            return json().read();
        } catch (DamagedException | NewerException foreign) {
            throw new FailedException(Phrase.of("joining.journal.foreign", file.toString()));
        } catch (IOException failure) {
            throw unusable(failure);
        }
    }

    public void write(Stage stage, JoinIntent intent) {
        write(new Entry(VERSION, stage, intent, Set.of(), null));
    }

    /// Records that the server is about to be asked to join, and what that creates on it.
    void beginJoin(JoinIntent intent, JoinAdditions additions) {
        write(new Entry(VERSION, Stage.JOINING, intent, Set.of(), additions));
    }

    /// Returns the random ID that tells this console's runs for the member from those of other
    /// consoles. It outlives the journal, so that a run which was given up blocks no later one.
    String owner() {
        var id = file.resolveSibling(file.getFileName() + ".owner");
        try {
            if (Files.notExists(id)) {
                DurableFiles.writePrivate(id, UUID.randomUUID().toString());
            }
            return LimitedInput.smallText(id).strip();
        } catch (IOException failure) {
            throw unusable(failure);
        }
    }

    /// Records completed steps, so that a later run does not start or restore again what the user
    /// has stopped or deleted since.
    public void finish(Collection<String> steps) {
        for (var entry : read().stream().toList()) {
            var all = new HashSet<>(entry.finished());
            all.addAll(steps);
            write(new Entry(VERSION, entry.stage(), entry.intent(), all, entry.additions()));
        }
    }

    private void write(Entry entry) {
        try {
            json().write(entry);
        } catch (IOException failure) {
            throw unusable(failure);
        }
    }

    /// Ends the run. The file stays under another name until the member's next run, since it may be
    /// the only copy of settings that a server has refused.
    public void close() {
        try {
            DurableFiles.rename(file, file.resolveSibling(file.getFileName() + ".done"));
        } catch (IOException failure) {
            throw unusable(failure);
        }
    }

    /// Runs work while no other console on this computer can work on the same member.
    public <T> T exclusively(Supplier<T> work) {
        try (var _ = json().lock(Retry.immediately(1)).orElseThrow(JoinJournal::locked)) {
            return work.get();
        } catch (IOException failure) {
            throw unusable(failure);
        }
    }

    private JsonFile<Entry> json() {
        return new JsonFile<>(file, FORMAT);
    }

    private static Path folder(Path configuration, ClusterImage cluster) {
        return new ClusterRegistry(configuration)
                .read()
                .of(cluster)
                .locate(name -> configuration.resolve("joins", hash(name)));
    }

    private static String hash(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, 32);
    }

    private static FailedException locked() {
        return new FailedException(Phrase.of("joining.journal.locked"));
    }

    private FailedException unusable(IOException cause) {
        return new FailedException(
                Phrase.of(
                        "joining.journal.unusable",
                        file.toString(),
                        ArchiveTransfer.reason(cause)));
    }
}
