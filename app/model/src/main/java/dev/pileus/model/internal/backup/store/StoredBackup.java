package dev.pileus.model.internal.backup.store;

import dev.pileus.api.Json;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// One backup in a [BackupFolder]. Its state rests on the checksums of manifest and definitions and
/// on the sizes of the archives; only [BackupVerifier] reads those.
///
/// @param id the start in UTC, such as `20261229T020000Z`
/// @param manifest empty if it is missing, damaged or of a newer format
/// @param problems why the state is `PARTIAL`, `DAMAGED` or `NEWER`
/// @param resaved the text files that are unchanged but for line ends or a byte order mark
public record StoredBackup(
        String id,
        Path directory,
        State state,
        Optional<BackupManifest> manifest,
        List<Phrase> problems,
        List<String> resaved) {
    public StoredBackup {
        problems = List.copyOf(problems);
        resaved = List.copyOf(resaved);
    }

    public StoredBackup(
            String id,
            Path directory,
            State state,
            Optional<BackupManifest> manifest,
            List<Phrase> problems) {
        this(id, directory, state, manifest, problems, List.of());
    }

    /// How far a backup can be relied on.
    public enum State {
        COMPLETE,
        /// Lacks what its manifest names; the archives that it has are whole.
        INCOMPLETE,
        /// Was reduced by retention to the last copies in it, which are whole.
        THINNED,
        /// Is being written, or its run was killed.
        PARTIAL,
        DAMAGED,
        /// Was written in a later format.
        NEWER;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        public Phrase words() {
            return Phrase.of("backup.state." + id());
        }
    }

    public static StoredBackup read(String id, Path directory) {
        try {
            var tree =
                    Json.mapper()
                            .readTree(Files.readAllBytes(directory.resolve(BackupManifest.FILE)));
            int version = tree.path("version").asInt(0);
            if (version > BackupManifest.VERSION) {
                return unusable(id, directory, State.NEWER, Phrase.of("backup.newer", version));
            }
            if (version < 1) {
                return unusable(id, directory, State.DAMAGED, malformed(BackupManifest.FILE));
            }
            var manifest = Json.mapper().treeToValue(tree, BackupManifest.class);
            var sums = ChecksumFile.compare(directory, manifest);
            return sums.changed()
                    .map(file ->
                            unusable(
                                    id,
                                    directory,
                                    State.DAMAGED,
                                    Phrase.of("backup.file.changed", file)))
                    .orElseGet(() -> withArchives(id, directory, manifest, sums.resaved()));
        } catch (JacksonException e) {
            return unusable(id, directory, State.DAMAGED, malformed(BackupManifest.FILE));
        } catch (IOException e) {
            return unusable(id, directory, State.DAMAGED, BackupVerifier.unreadable(directory, e));
        }
    }

    private static StoredBackup withArchives(
            String id, Path directory, BackupManifest manifest, List<String> resaved) {
        var problems =
                BackupVerifier.listed(manifest).stream()
                        .flatMap(item -> BackupVerifier.checkSize(directory, item).stream())
                        .toList();
        if (problems.isEmpty() && DamageMark.isSet(directory)) {
            problems = List.of(Phrase.of("retention.marked"));
        }
        return new StoredBackup(
                id,
                directory,
                problems.isEmpty() ? intactState(manifest) : State.DAMAGED,
                Optional.of(manifest),
                problems,
                resaved);
    }

    private static State intactState(BackupManifest manifest) {
        if (manifest.isComplete()) {
            return State.COMPLETE;
        }
        return manifest.omissions().stream()
                        .anyMatch(one -> one.reason() == BackupOmission.Reason.THINNED)
                ? State.THINNED
                : State.INCOMPLETE;
    }

    private static StoredBackup unusable(String id, Path directory, State state, Phrase problem) {
        return new StoredBackup(id, directory, state, Optional.empty(), List.of(problem));
    }

    private static Phrase malformed(String file) {
        return Phrase.of("backup.file.malformed", file);
    }

    /// Returns the manifest.
    ///
    /// @throws FailedException if the backup has no usable one
    public BackupManifest requireManifest() {
        var why = problems.isEmpty() ? Phrase.of("backup.partial") : problems.getFirst();
        return manifest.orElseThrow(() -> new FailedException(why));
    }

    /// Returns the ID with the fingerprint of the cluster that was backed up.
    public String identity() {
        return id + " " + requireManifest().cluster().certificate();
    }

    public boolean isComplete() {
        return state == State.COMPLETE;
    }

    /// Describes the state and what the backup lacks. Only a complete one has no `DANGER`.
    public List<Remark> remarks() {
        if (!problems.isEmpty() || manifest.isEmpty()) {
            return problems.stream().map(problem -> new Remark(Tone.DANGER, problem)).toList();
        }
        var summary =
                new Remark(
                        isComplete() ? Tone.OK : Tone.DANGER,
                        Phrase.of("backup.result." + state.id(), id),
                        Phrase.of(
                                "backup.result.detail",
                                directory.toString(),
                                items().size(),
                                new Phrase.Bytes(manifest.get().bytes())));
        return Stream.of(
                        Stream.of(summary),
                        resavedRemark().stream(),
                        BackupOmission.remarks(manifest.get().omissions()).stream(),
                        Capture.remarks(items()).stream())
                .flatMap(some -> some)
                .toList();
    }

    /// Names the files that `sha256sum -c` rejects although their content is unchanged.
    private Optional<Remark> resavedRemark() {
        return Optional.of(Remark.caution("backup.file.resaved", String.join(", ", resaved)))
                .filter(_ -> !resaved.isEmpty());
    }

    /// Returns whether a wrong clock has dated the backup, so that its age is unknown.
    public boolean isFuture(Instant now) {
        return isFuture(startedAt(), now);
    }

    /// Allows for the clocks of two computers that differ a little.
    public static boolean isFuture(Instant moment, Instant now) {
        return moment.minus(Duration.ofMinutes(5)).isAfter(now);
    }

    public Instant startedAt() {
        return manifest.map(BackupManifest::startedAt)
                .orElseGet(() -> BackupFolder.ID.parse(id, Instant::from));
    }

    /// Returns the archives; none without a manifest.
    public List<BackupItem> items() {
        return manifest.map(BackupManifest::items).orElse(List.of());
    }

    public Path file(BackupItem item) {
        return directory.resolve(item.file());
    }

    /// Keeps retention from deleting in this backup's folder until the result is closed.
    public BackupFolder.Lock hold() {
        return ReaderLock.hold(directory);
    }

    /// Reads the definitions.
    ///
    /// @throws FailedException if they cannot be read
    public BackupDefinitions definitions() {
        var file = directory.resolve(BackupDefinitions.FILE);
        try {
            return Json.mapper().readValue(Files.readAllBytes(file), BackupDefinitions.class);
        } catch (JacksonException e) {
            throw new FailedException(malformed(BackupDefinitions.FILE));
        } catch (IOException e) {
            throw new FailedException(BackupVerifier.unreadable(file, e));
        }
    }
}
