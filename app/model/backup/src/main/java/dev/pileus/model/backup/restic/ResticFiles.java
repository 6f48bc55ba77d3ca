package dev.pileus.model.backup.restic;

import dev.pileus.api.Json;
import dev.pileus.model.backup.store.BackupAttachment;
import dev.pileus.model.backup.store.BackupFiles;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;

/// The files of one backup in a repository. Its mark of damage is a further snapshot, which unlike
/// a tag can be added to an append-only repository and beside a running backup.
record ResticFiles(ResticStore store, String name) implements BackupFiles {
    @Override
    public String location() {
        return store.location() + "/" + name;
    }

    @Override
    public InputStream open(String file) throws IOException {
        var snapshot = snapshot();
        if (!snapshot.isKnownFormat()) {
            // Lets the backup be listed as one of a later format.
            var later = Map.of("version", BackupManifest.VERSION + 1);
            return new ByteArrayInputStream(Json.mapper().writeValueAsBytes(later));
        }
        var small = catalog().files().get(file);
        if (small != null) {
            return new ByteArrayInputStream(small);
        }
        return new Download(store, part(file).orElseThrow(() -> missing(file)), false);
    }

    Snapshot snapshot() throws IOException {
        return store.listing().catalog(name).orElseThrow(() -> new NoSuchFileException(location()));
    }

    ResticCatalog catalog() throws IOException {
        return store.catalogs().read(snapshot());
    }

    private Optional<Snapshot> part(String file) throws IOException {
        var part = catalog().parts().get(file);
        return part == null
                ? Optional.empty()
                : store.listing().findNeeded(snapshot().run(), part.snapshot());
    }

    private static IOException missing(String file) {
        return new IOException(new FailedException(Phrase.of("restic.forgotten", file)));
    }

    @Override
    public Optional<Phrase> checkSize(BackupAttachment file) {
        try {
            var catalog = catalog();
            var small = catalog.files().get(file.file());
            var part = catalog.parts().get(file.file());
            long size =
                    small != null
                            ? small.length
                            : part != null && part(file.file()).isPresent() ? part.bytes() : -1;
            if (size < 0) {
                throw missing(file.file());
            }
            return Optional.of(Phrase.of("backup.file.size", file.file(), size, file.bytes()))
                    .filter(_ -> size != file.bytes());
        } catch (IOException e) {
            return Optional.of(BackupVerifier.unreadable(location(), e));
        }
    }

    @Override
    public Optional<Phrase> checkDescription() {
        try (var input = new Download(store, snapshot(), false)) {
            input.transferTo(OutputStream.nullOutputStream());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(BackupVerifier.unreadable(location() + "/" + Snapshot.CATALOG, e));
        }
    }

    @Override
    public Optional<Phrase> orphans() {
        var listing = store.listing();
        var snapshots = new LinkedHashSet<>(listing.uncatalogued(name));
        if (snapshots.isEmpty()) {
            return Optional.empty();
        }
        var first = snapshots.getFirst();
        store.notes().drafts().waste(listing, first.tag("cluster")).forEach(snapshots::remove);
        var files =
                snapshots.stream()
                        .filter(snapshot -> !snapshot.isTestResults())
                        .map(Snapshot::file)
                        .distinct()
                        .toList();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Phrase.of(
                                "restic.orphans",
                                BackupNames.idOf(name),
                                Phrase.firstOf(files, 3, ", "),
                                first.run()));
    }

    @Override
    public void addTestResults(byte[] content) throws IOException {
        var catalog = store.refresh().catalog(name);
        if (catalog.isPresent()) {
            var tags = new HashMap<>(catalog.get().tags());
            var writer = store.notes().writer();
            tags.put("writer", writer);
            tags.remove("added");
            var results = new ResticCatalog(Map.of(ResticCatalog.TEST_RESULTS, content), Map.of());
            store.add(Snapshot.fileForTests(catalog.get().run(), writer), results.tarball(), tags);
        }
    }

    @Override
    public boolean isMarked() {
        var listing = store.listing();
        return listing.catalog(name).filter(one -> !listing.marks(one).isEmpty()).isPresent();
    }

    @Override
    public void mark(boolean damaged) throws IOException {
        var listing = store.listing();
        var catalog = listing.catalog(name);
        if (catalog.isEmpty() || damaged == isMarked()) {
            return;
        }
        if (damaged) {
            var text = "A verification has found this backup damaged.\n";
            store.add(Snapshot.MARK, text.getBytes(StandardCharsets.UTF_8), catalog.get().tags());
        } else {
            store.forget(listing.marks(catalog.get()));
        }
    }
}
