package dev.pileus.model.backup.restic;

import dev.pileus.base.LimitedInput;
import dev.pileus.model.backup.store.BackupFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Reads the catalogs of a store. Each costs a run of restic, so all stores of this process share
/// them for some minutes, in memory only. Thread-safe.
final class Catalogs {
    private static final Duration LIFETIME = Duration.ofMinutes(5);
    private static final Map<List<String>, ResticCatalog> KNOWN = new ConcurrentHashMap<>();

    private final ResticStore store;

    /// Whether a second catalog was needed, so that the caller is likely to go through all.
    private final AtomicBoolean browsing = new AtomicBoolean();

    Catalogs(ResticStore store) {
        this.store = store;
    }

    ResticCatalog read(Snapshot snapshot) throws IOException {
        var known = KNOWN.get(key(snapshot));
        if (known != null) {
            return known;
        }
        try (var ahead = Executors.newVirtualThreadPerTaskExecutor()) {
            if (browsing.getAndSet(true)) {
                var listing = store.listing();
                listing.names().stream()
                        .flatMap(name -> listing.catalog(name).stream())
                        .dropWhile(one -> !one.equals(snapshot))
                        .skip(1)
                        .filter(one -> one.isKnownFormat() && !KNOWN.containsKey(key(one)))
                        .limit(ResticStore.AT_ONCE - 1)
                        .forEach(one -> {
                            // A failure shows again when that catalog is needed.
                            var _ = ahead.submit(() -> load(one));
                        });
            }
            return load(snapshot);
        }
    }

    private ResticCatalog load(Snapshot snapshot) throws IOException {
        try (var input =
                new LimitedInput(
                        new Download(store, snapshot, true), BackupFiles.DESCRIPTION_LIMIT)) {
            var catalog = ResticCatalog.read(input.readAllBytes());
            keep(snapshot, catalog);
            return catalog;
        }
    }

    void keep(Snapshot snapshot, ResticCatalog catalog) {
        var key = key(snapshot);
        KNOWN.put(key, catalog);
        CompletableFuture.delayedExecutor(LIFETIME.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> KNOWN.remove(key));
    }

    private List<String> key(Snapshot snapshot) {
        return List.of(store.location(), snapshot.run(), snapshot.original().substring(0, 8));
    }
}
