package dev.pileus.model.backup.worth;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.files.JsonFormat.DamagedException;
import dev.pileus.model.files.JsonFormat.NewerException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The stored results of the tests of one store of backups: for each archive the last one, the
/// best, and that of the last check. Methods block, and throw a [FailedException] for a damaged or
/// newer file, which is never overwritten.
///
/// @param shared the file in the workspace; other computers read that of a folder too
/// @param local the console's own file, which a read-only folder does not hinder
public record ProofResults(Path shared, Path local) {
    public static final String DIRECTORY = "backup-tests";

    private static final int VERSION = 1;
    private static final JsonFormat<Content> FORMAT =
            JsonFormat.ofRecord(VERSION, Content.class, JsonFormat::indented);
    private static final Logger LOG = LoggerFactory.getLogger(ProofResults.class);

    private record Content(int version, List<ProofResult> results) {
        Content {
            results = List.copyOf(results);
        }
    }

    /// Returns the results of a store.
    ///
    /// @param configuration the console's configuration directory
    public static ProofResults of(Path configuration, BackupStore store) {
        var id = UUID.nameUUIDFromBytes(store.location().getBytes(StandardCharsets.UTF_8));
        return new ProofResults(
                store.workspace().normalize().resolve(".pileus-tests.json"),
                configuration.resolve(DIRECTORY).resolve(id + ".json"));
    }

    /// Returns all results, the newest first.
    public List<ProofResult> read() {
        return Stream.of(shared, local)
                .flatMap(file -> read(file).stream())
                .distinct()
                .sorted(Comparator.comparing(ProofResult::testedAt).reversed())
                .toList();
    }

    /// Stores a result as the newest, even if a wrong clock has dated another one later.
    ///
    /// @param isStored tests the start of a backup. The instance's results for backups that are
    ///   gone are dropped, except for the last that proved it.
    public void add(ProofResult result, Predicate<Instant> isStored) {
        var kept = new ArrayList<>(List.of(result));
        var ofInstance = new ArrayList<>(kept);
        for (var other : read()) {
            if (!other.instance().equals(result.instance())) {
                kept.add(other);
            } else if (isStillNeeded(other, ofInstance, isStored)) {
                ofInstance.add(other);
                kept.add(other.notAfter(result.testedAt().minusMillis(1)));
            }
        }
        var content = new Content(VERSION, kept);
        try {
            new JsonFile<>(local, FORMAT).write(content);
        } catch (IOException e) {
            throw failed(local, e);
        }
        try {
            // Creates no directory, since the share may not be mounted.
            DurableFiles.write(shared, FORMAT.text(content), "rw-------");
        } catch (IOException readOnly) {
            LOG.info("Storing test results only in {}: {}", local, readOnly.toString());
        }
    }

    /// Returns whether a result says something that its instance's newer ones do not.
    ///
    /// @param newer begins with the one being added
    private static boolean isStillNeeded(
            ProofResult old, List<ProofResult> newer, Predicate<Instant> isStored) {
        var added = newer.getFirst();
        var verdict = old.verdict();
        if (!old.backupAt().equals(added.backupAt())) {
            return isStored.test(old.backupAt())
                    || (verdict.hasWorked()
                            && newer.stream().noneMatch(result -> result.verdict().hasWorked()));
        }
        var ofArchive =
                newer.stream().filter(result -> result.backupAt().equals(old.backupAt())).toList();
        boolean isLastCheck = verdict.isOfCheck() && ProofResult.lastCheck(ofArchive).isEmpty();
        boolean isBest =
                ofArchive.stream().map(ProofResult::verdict).allMatch(verdict::isBetterThan);
        return isLastCheck || (isBest && old.testedAt().isBefore(added.testedAt()));
    }

    /// Stores the results of one backup with it, for computers that do not share the workspace.
    ///
    /// @return the caution if that has failed
    public Optional<Remark> publish(StoredBackup backup) {
        try {
            var own =
                    read().stream()
                            .filter(result -> result.backupAt().equals(backup.startedAt()))
                            .toList();
            var text = FORMAT.text(new Content(VERSION, own));
            backup.files().addTestResults(text.getBytes(StandardCharsets.UTF_8));
            return Optional.empty();
        } catch (IOException | FailedException e) {
            return Optional.of(
                    new Remark(Tone.CAUTION, Phrase.of("proof.unpublished"), ErrorTexts.of(e)));
        }
    }

    static List<ProofResult> read(Path file) {
        try {
            return Files.exists(file)
                    ? parse(file.toString(), LimitedInput.document(file))
                    : List.of();
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    static List<ProofResult> parse(String location, byte[] content) {
        try {
            return FORMAT.parse(location, content).results();
        } catch (NewerException newer) {
            throw new FailedException(Phrase.of("proof.file.newer", location));
        } catch (DamagedException damaged) {
            throw new FailedException(Phrase.of("proof.file.damaged", location));
        }
    }

    public static FailedException failed(Path file, IOException failure) {
        return new FailedException(
                Phrase.of("proof.file.failed", file.toString(), ArchiveTransfer.reason(failure)));
    }
}
