package dev.pileus.model.backup.restic;

import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDraft;
import dev.pileus.model.backup.store.BackupFiles;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.OwnerFiles;
import dev.pileus.model.backup.store.ReaderLock;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Backups in an ordinary restic repository, which may also hold foreign snapshots.
public final class ResticStore implements BackupStore {
    /// The most runs of restic at a time. Each holds the repository's index in memory.
    static final int AT_ONCE = 4;

    private final Restic restic;
    private final ResticNotes notes;
    private final Catalogs catalogs = new Catalogs(this);
    private volatile @Nullable ResticListing listing;

    private ResticStore(
            ResticLocation location, Path configuration, Map<String, String> environment) {
        var key = Sha256.hex(location.toString().getBytes(StandardCharsets.UTF_8));
        notes =
                new ResticNotes(
                        configuration
                                .toAbsolutePath()
                                .resolve("restic")
                                .resolve(key.substring(0, 16)));
        restic = new Restic(location, new ResticAccess(location, notes.workspace(), environment));
    }

    /// Returns the store of a text for which [ResticLocation#matches] holds. Does not contact it.
    ///
    /// @param configuration the console's configuration directory
    /// @param environment all variables for restic, with `PATH`; see [ResticAccess]
    /// @throws StoreException if the text is refused
    public static ResticStore of(
            String location, Path configuration, Map<String, String> environment) {
        return new ResticStore(
                ResticLocation.parse(location, environment), configuration, environment);
    }

    /// Returns how many bytes a backup has added to its repository; empty for any other store.
    public static OptionalLong added(StoredBackup backup) {
        var tag =
                backup.store() instanceof ResticStore store
                        ? store.listing()
                                .catalog(backup.name())
                                .map(one -> one.tag("added"))
                                .orElse("")
                        : "";
        return tag.matches("\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(tag))
                : OptionalLong.empty();
    }

    public ResticAccess access() {
        return restic.access();
    }

    /// Opens the repository, and returns false if there is none.
    ///
    /// @throws StoreException for any other failure
    public boolean isInitialized() {
        try {
            keep(restic.snapshots());
            return true;
        } catch (ResticFault.Failure e) {
            if (e.fault == ResticFault.NO_REPOSITORY) {
                return false;
            }
            throw e.at(restic.location());
        }
    }

    /// Creates the repository with the password in effect.
    ///
    /// @throws StoreException also if there is one
    public void initialize() {
        restic.run(restic.command(List.of("init")));
    }

    @Override
    public String location() {
        return restic.location().toString();
    }

    @Override
    public Path workspace() {
        return notes.workspace();
    }

    @Override
    public boolean deduplicates() {
        return true;
    }

    /// Returns true, since no backup creates a repository.
    @Override
    public boolean exists() {
        return true;
    }

    @Override
    public Optional<Remark> obstacle() {
        try {
            restic.program();
            return Optional.empty();
        } catch (StoreException e) {
            return Optional.of(new Remark(Tone.DANGER, e.words()));
        }
    }

    /// Creates only the workspace.
    @Override
    public void create() throws IOException {
        OwnerFiles.createFolder(workspace());
    }

    @Override
    public Lock lock() {
        try {
            create();
        } catch (IOException e) {
            throw unwritable(e);
        }
        return BackupStore.super.lock();
    }

    @Override
    public OptionalLong free() {
        return restic.location().folder().map(Path::toFile).stream()
                .filter(folder -> folder.getTotalSpace() > 0)
                .mapToLong(File::getUsableSpace)
                .findFirst();
    }

    @Override
    public List<String> names() {
        return refresh().names();
    }

    @Override
    public BackupFiles files(String name) {
        return new ResticFiles(this, name);
    }

    /// Answers from this computer's last listing, and notices a local repository that is gone.
    @Override
    public boolean holds(String name) {
        return holds(name, Snapshot.CATALOG, 0);
    }

    @Override
    public boolean holds(String name, String file, long bytes) {
        return restic.location().folder().stream()
                        .allMatch(one -> Files.exists(one.resolve("config")))
                && notes.lists(
                        name,
                        file.equals(SavedSettings.FILE) || file.equals(BackupDefinitions.FILE)
                                ? Snapshot.CATALOG
                                : Snapshot.fileFor(file));
    }

    @Override
    public List<Phrase> orphans() {
        return listing().names().stream()
                .flatMap(name -> files(name).orphans().stream())
                .limit(3)
                .toList();
    }

    @Override
    public Map<String, byte[]> testResults() {
        return listing().testResults().stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, this::testResults))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Map.Entry<String, byte[]> testResults(Snapshot snapshot) {
        var place = "%s (snapshot %.8s)".formatted(location(), snapshot.id());
        try {
            var files = catalogs.read(snapshot).files();
            return Map.entry(place, files.getOrDefault(ResticCatalog.TEST_RESULTS, new byte[0]));
        } catch (IOException e) {
            throw new StoreException(BackupVerifier.unreadable(place, e));
        }
    }

    @Override
    public BackupDraft begin(Instant now, BackupManifest.Source cluster) throws IOException {
        return new ResticDraft(this, now, cluster);
    }

    @Override
    public OptionalInt remove(
            List<String> deleted, Map<String, Set<String>> thinned, Consumer<Remark> problems)
            throws IOException {
        var count = new AtomicInteger();
        boolean done =
                (deleted.isEmpty() && thinned.isEmpty())
                        || ReaderLock.of(workspace())
                                .withoutReaders(() ->
                                        count.set(
                                                new ResticRemoval(this)
                                                        .remove(deleted, thinned, problems)));
        return done ? OptionalInt.of(count.get()) : OptionalInt.empty();
    }

    @Override
    public boolean isSweepDue() {
        return notes.isPruneDue();
    }

    /// Prunes if this computer has forgotten something since it last did.
    @Override
    public List<Remark> sweep() throws IOException {
        try {
            if (notes.isPruneDue()) {
                ReaderLock.of(workspace())
                        .withoutReaders(() -> {
                            restic.run(restic.command(List.of("prune")));
                            notes.setPruneDue(false);
                        });
            }
            return List.of();
        } catch (StoreException e) {
            return List.of(new Remark(Tone.CAUTION, Phrase.of("restic.unpruned"), e.words()));
        }
    }

    Restic restic() {
        return restic;
    }

    ResticNotes notes() {
        return notes;
    }

    Catalogs catalogs() {
        return catalogs;
    }

    /// Returns the last listing with the changes made since, or else a new one.
    ResticListing listing() {
        var last = listing;
        return last != null ? last : refresh();
    }

    ResticListing refresh() {
        try {
            return keep(restic.snapshots());
        } catch (ResticFault.Failure e) {
            throw e.at(restic.location());
        }
    }

    private synchronized ResticListing keep(ResticListing current) {
        listing = current;
        notes.save(current);
        return current;
    }

    void add(ResticCatalog catalog, Map<String, String> tags, String... options)
            throws IOException {
        catalogs.keep(add(Snapshot.CATALOG, catalog.tarball(), tags, options), catalog);
    }

    /// Stores a small file. restic reads it from the disk, since a crash could cut a pipe.
    Snapshot add(String file, byte[] content, Map<String, String> tags, String... options)
            throws IOException {
        var before = listing();
        var input = workspace().resolve(file + ".input");
        try {
            try (var output = OwnerFiles.open(input)) {
                output.write(content);
            }
            var command = restic.command(Snapshot.backupArguments(file, tags));
            command.command().addAll(List.of(options));
            var summary = restic.run(command.redirectInput(input.toFile()));
            var id = Upload.Receipt.read(summary, content.length, restic.location()).id();
            var added = new Snapshot(id, id, Instant.MAX, file, Map.copyOf(tags));
            keep(before.with(added));
            return added;
        } finally {
            Files.deleteIfExists(input);
        }
    }

    /// Forgets snapshots, and confirms that by a listing.
    void forget(List<Snapshot> snapshots) throws IOException {
        if (snapshots.isEmpty()) {
            return;
        }
        restic.forget(snapshots);
        notes.setPruneDue(true);
        var after = refresh();
        if (snapshots.stream().anyMatch(one -> after.find(one.run(), one.original()).isPresent())) {
            throw new StoreException(Phrase.of("restic.undeleted", location()));
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ResticStore store && location().equals(store.location());
    }

    @Override
    public int hashCode() {
        return location().hashCode();
    }

    @Override
    public String toString() {
        return location();
    }
}
