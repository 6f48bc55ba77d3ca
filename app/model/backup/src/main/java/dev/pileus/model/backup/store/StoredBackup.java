package dev.pileus.model.backup.store;

import dev.pileus.api.Json;
import dev.pileus.api.LimitedParser;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// One backup in a [BackupStore]. Its state rests on the checksums of manifest and definitions and
/// on the sizes of the archives; only [BackupVerifier] reads those.
///
/// @param id the start in UTC, such as `20261229T020000Z`
/// @param name unique in the store; see [BackupNames]
/// @param manifest empty if it is missing, damaged or of a newer format
/// @param problems why the state is `PARTIAL`, `ORPHANED`, `DAMAGED` or `NEWER`
/// @param resaved the text files that are unchanged but for line ends or a byte order mark
public record StoredBackup(
        String id,
        BackupStore store,
        String name,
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
            BackupStore store,
            String name,
            State state,
            Optional<BackupManifest> manifest,
            List<Phrase> problems) {
        this(id, store, name, state, manifest, problems, List.of());
    }

    /// How far a backup can be relied on.
    public enum State {
        COMPLETE,
        /// Lacks what its manifest names, or has archives with a [CaptureFault].
        INCOMPLETE,
        /// Was reduced by retention to the last copies in it, which are whole.
        THINNED,
        /// Is being written, or its run was killed.
        PARTIAL,
        /// Has archives, which may be whole, but nothing that lists them or shows them to be a
        /// draft.
        ORPHANED,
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

    /// Reads the backup that a store lists under a name.
    public static StoredBackup read(BackupStore store, String name) {
        var id = BackupNames.idOf(name);
        if (id.isEmpty()) {
            // A copy under another name has only its manifest to tell the ID.
            var found = read(store, name, BackupNames.ID.format(Instant.EPOCH));
            return read(store, name, BackupNames.ID.format(found.startedAt()));
        }
        return read(store, name, id);
    }

    private static StoredBackup read(BackupStore store, String name, String id) {
        BiFunction<State, Phrase, StoredBackup> unusable =
                (state, problem) ->
                        new StoredBackup(
                                id, store, name, state, Optional.empty(), List.of(problem));
        var files = store.files(name);
        if (name.equals(id + BackupNames.PARTIAL)) {
            return files.orphans()
                    .map(archives -> unusable.apply(State.ORPHANED, archives))
                    .orElseGet(() -> unusable.apply(State.PARTIAL, Phrase.of("backup.partial")));
        }
        try {
            var tree = LimitedParser.tree(files.readAll(BackupManifest.FILE));
            int version = tree.path("version").asInt(0);
            if (version > BackupManifest.VERSION) {
                return unusable.apply(State.NEWER, Phrase.of("backup.newer", version));
            }
            if (version < 1) {
                return unusable.apply(State.DAMAGED, malformed(BackupManifest.FILE));
            }
            var manifest = Json.mapper().treeToValue(tree, BackupManifest.class);
            var sums = ChecksumFile.compare(files, manifest);
            if (sums.changed().isPresent()) {
                return unusable.apply(
                        State.DAMAGED, Phrase.of("backup.file.changed", sums.changed().get()));
            }
            var problems = problems(files, manifest);
            var state = problems.isEmpty() ? intactState(manifest) : State.DAMAGED;
            return new StoredBackup(
                    id, store, name, state, Optional.of(manifest), problems, sums.resaved());
        } catch (JacksonException e) {
            return unusable.apply(State.DAMAGED, malformed(BackupManifest.FILE));
        } catch (IOException e) {
            return unusable.apply(State.DAMAGED, BackupVerifier.unreadable(files.location(), e));
        }
    }

    private static List<Phrase> problems(BackupFiles files, BackupManifest manifest) {
        var problems =
                BackupVerifier.listed(manifest).stream()
                        .flatMap(item -> files.checkSize(item).stream())
                        .toList();
        return problems.isEmpty() && files.isMarked()
                ? List.of(Phrase.of("retention.marked"))
                : problems;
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
                                location(),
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
                .orElseGet(() -> BackupNames.ID.parse(id, Instant::from));
    }

    /// Returns the archives; none without a manifest.
    public List<BackupItem> items() {
        return manifest.map(BackupManifest::items).orElse(List.of());
    }

    public BackupFiles files() {
        return store.files(name);
    }

    public StoredFile file(BackupItem item) {
        return new StoredFile(files(), item.file(), item.bytes());
    }

    /// Returns how messages and lists name this backup; for a folder, its path.
    public String location() {
        return files().location();
    }

    /// Sets or clears the mark of damage, and returns the problem if that fails.
    public Optional<Phrase> mark(boolean damaged) {
        try {
            files().mark(damaged);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    Phrase.of("retention.unmarked", location(), ArchiveTransfer.reason(e)));
        } catch (StoreException e) {
            return Optional.of(Phrase.of("retention.unmarked", location(), e.words()));
        }
    }

    /// Keeps retention from deleting in this backup's store until the result is closed.
    public BackupStore.Lock hold() {
        return store.hold();
    }

    /// Reads the definitions.
    ///
    /// @throws FailedException if they cannot be read
    public BackupDefinitions definitions() {

        try {
            return Json.mapper()
                    .readValue(files().readAll(BackupDefinitions.FILE), BackupDefinitions.class);
        } catch (JacksonException e) {
            throw new FailedException(malformed(BackupDefinitions.FILE));
        } catch (IOException e) {
            throw new FailedException(
                    BackupVerifier.unreadable(location() + "/" + BackupDefinitions.FILE, e));
        }
    }
}
