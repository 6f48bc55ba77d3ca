package dev.pileus.model.backup.restic;

import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDraft;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Phrase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A backup that is being written as one snapshot for each large file. restic also saves a stream
/// that a crash has cut, so only the catalog makes a backup, and it names only confirmed snapshots.
final class ResticDraft implements BackupDraft {
    private static final Logger LOG = LoggerFactory.getLogger(ResticDraft.class);

    private final ResticStore store;
    private final DraftJournal journal;
    private final String cluster;
    private final String run = UUID.randomUUID().toString();
    private final Map<String, String> tags = new HashMap<>();
    private final Map<String, byte[]> small = new ConcurrentHashMap<>();
    private final Map<String, Upload.Receipt> parts = new ConcurrentHashMap<>();
    private final Semaphore turns = new Semaphore(ResticStore.AT_ONCE, true);

    /// Whether the repository has nothing of this cluster yet. Parallel runs of restic do not share
    /// new data, so the first archive then goes alone.
    private volatile boolean first;

    private volatile boolean written;
    private volatile boolean leftLock;
    private boolean publishing;

    ResticDraft(ResticStore store, Instant now, BackupManifest.Source source) throws IOException {
        this.store = store;
        journal = store.notes().drafts();
        var fingerprint = source.certificate().replaceAll("\\W", "");
        cluster = fingerprint.substring(0, Math.min(12, fingerprint.length()));
        tags.put("format", Snapshot.FORMAT);
        tags.put("cluster", cluster);
        tags.put("writer", store.notes().writer());
        tags.put("run", run);
        // A listing from before the lock could show a copy that has since been forgotten.
        if (!journal.waste(store.listing(), cluster).isEmpty()) {
            tidy(journal.waste(store.refresh(), cluster));
        }
        var listing = store.listing();
        tags.put("backup", BackupNames.nextId(now, listing.names()));
        first =
                listing.names().stream()
                        .flatMap(name -> listing.catalog(name).stream())
                        .noneMatch(catalog -> catalog.isOf(cluster));
        journal.begin(run, listing.files(cluster));
    }

    /// Forgets what it can. A backup must succeed in an append-only or shared repository too.
    private void tidy(List<Snapshot> unwanted) {
        try {
            store.forget(unwanted);
        } catch (IOException | StoreException e) {
            LOG.warn("Leaving unused snapshots in {}: {}", store.location(), e.getMessage());
        }
    }

    @Override
    public Output create(String file) {
        BackupItem.requireWithinBackup(file);
        return new PartOutput(file);
    }

    /// Starts restic at the first byte. The settings go into the catalog instead.
    private final class PartOutput extends Output {
        private final String file;
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private volatile @Nullable Upload upload;
        private int held;
        private volatile boolean closed;

        PartOutput(String file) {
            this.file = file;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (file.equals(SavedSettings.FILE) || length == 0) {
                kept.write(bytes, offset, length);
                return;
            }
            var current = upload;
            try {
                (current != null ? current : start(awaitTurn())).write(bytes, offset, length);
            } catch (StoreException e) {
                requireOpen();
                throw e;
            }
        }

        private synchronized Upload start(int permits) throws IOException {
            held = permits;
            if (closed) {
                close();
            }
            requireOpen();
            written = true;
            var started = new Upload(store.restic(), Snapshot.fileFor(file), tags);
            upload = started;
            return started;
        }

        private void requireOpen() throws IOException {
            if (closed) {
                throw new IOException(file + " is closed");
            }
        }

        @Override
        public long commit() throws IOException {
            if (upload == null) {
                if (!file.equals(SavedSettings.FILE)) {
                    throw new IOException("restic stores no empty file");
                }
                small.put(file, kept.toByteArray());
                return kept.size();
            }
            var receipt = upload.finish();
            parts.put(file, receipt);
            // A volume says little about the root file systems that instances share.
            if (file.startsWith("instances/")) {
                first = false;
            }
            close();
            return receipt.bytes();
        }

        @Override
        public synchronized void close() {
            closed = true;
            if (upload != null) {
                upload.close();
                if (upload.hasLeftLock()) {
                    leftLock = true;
                }
            }
            turns.release(held);
            held = 0;
        }
    }

    /// Returns the number of permits taken: all of them for an archive that goes alone.
    private int awaitTurn() {
        try {
            int wanted = first ? ResticStore.AT_ONCE : 1;
            turns.acquire(wanted);
            int needed = first ? wanted : 1;
            turns.release(wanted - needed);
            return needed;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(Phrase.of("plan.stopped"));
        }
    }

    @Override
    public void discard(String file) {
        small.remove(file);
        parts.remove(file);
    }

    @Override
    public StoredBackup publish(BackupManifest manifest, BackupDefinitions definitions)
            throws IOException {
        // A cancelled run still publishes what it has.
        boolean interrupted = Thread.interrupted();
        try {
            return publish(manifest, manifest.describe(definitions));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private StoredBackup publish(BackupManifest manifest, Map<String, byte[]> description)
            throws IOException {
        var listing = store.refresh();
        var confirmed = new HashMap<String, ResticCatalog.Part>();
        var unused = new ArrayList<>(listing.run(run));
        parts.forEach((file, receipt) -> {
            var snapshot =
                    listing.find(run, receipt.id())
                            .orElseThrow(() ->
                                    new StoreException(
                                            Phrase.of("restic.unconfirmed", store.location())));
            confirmed.put(file, new ResticCatalog.Part(snapshot.original(), receipt.bytes()));
            unused.remove(snapshot);
        });
        var others =
                listing.names().stream().filter(name -> listing.catalog(name).isPresent()).toList();
        var begun = BackupNames.ID.parse(tags.get("backup"), Instant::from);
        var name = BackupNames.published(BackupNames.freeId(begun, others), manifest);
        var own = new HashMap<>(tags);
        own.put("backup", name);
        own.put(
                "added",
                Long.toString(parts.values().stream().mapToLong(Upload.Receipt::added).sum()));
        small.putAll(description);
        journal.end(run::equals);
        publishing = true;
        store.add(new ResticCatalog(Map.copyOf(small), confirmed), own);
        unused.addAll(journal.waste(store.listing(), cluster));
        tidy(unused);
        return StoredBackup.read(store, store.listing().nameOf(run).orElse(name));
    }

    /// Forgets the parts, unless a catalog may exist. The next run removes what stays.
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            if (leftLock) {
                store.restic().unlock();
                store.notes().setPruneDue(true);
            }
            if (written && !publishing) {
                tidy(journal.waste(store.refresh(), cluster));
            }
            var listing = store.listing();
            journal.end(draft -> listing.isWhole() && listing.run(draft).isEmpty());
        } catch (IOException | StoreException e) {
            LOG.warn("Leaving a draft in {}: {}", store.location(), e.getMessage());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
