package dev.pileus.model.backup.retention;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDraft;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.backup.worth.ProofResults;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Takes, tests and prunes backups of [ArchiveFixture]'s instances in any store, an hour apart.
public final class StoreScenario {
    private static final BackupManifest.Source PROD =
            new BackupManifest.Source("prod", "abcd", "incus", "7.0", List.of());

    private final Supplier<BackupStore> stores;
    private final Path configuration;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    /// Starts a scenario.
    ///
    /// @param stores returns a new object for each step, as a new process would have
    public StoreScenario(Supplier<BackupStore> stores, Path configuration) {
        this.stores = stores;
        this.configuration = configuration;
    }

    public StoredBackup backUp(Capture.Method method, String... instances) throws IOException {
        return backUp(Capture.of(method), instances);
    }

    public StoredBackup backUp(Capture capture, String... instances) throws IOException {
        try (var draft = unfinishedRun(instances)) {
            var items =
                    Stream.of(instances)
                            .map(name -> ArchiveFixture.item(name).read(capture, 0))
                            .toList();
            return draft.publish(
                    new BackupManifest(
                            BackupManifest.versionFor(BackupScope.EVERYTHING, items, List.of()),
                            now,
                            now,
                            PROD,
                            BackupScope.EVERYTHING,
                            items,
                            List.of()),
                    new BackupDefinitions(
                            List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
        }
    }

    /// Writes archives. Unless the result is closed, the run counts as killed.
    BackupDraft unfinishedRun(String... instances) throws IOException {
        var store = stores.get();
        store.create();
        var draft = store.begin(tick(), PROD);
        for (var name : instances) {
            try (var output = draft.create(ArchiveFixture.item(name).file())) {
                output.write(ArchiveFixture.CONTENT.getBytes(UTF_8));
                output.commit();
            }
        }
        return draft;
    }

    public void test(StoredBackup backup, String instance, Verdict verdict) {
        var results = ProofResults.of(configuration, backup.store());
        var tested = ProofResult.Tested.of(backup, ArchiveFixture.item(instance));
        results.add(new ProofResult(tested, backup.startedAt(), tick(), verdict), _ -> true);
        results.publish(backup)
                .ifPresent(problem -> {
                    throw new AssertionError(problem);
                });
    }

    public Retention keeping(int last) {
        return new Retention(
                stores.get(),
                configuration,
                new RetentionPolicy(last, 0, 0, 0),
                ArchiveFixture.CLOCK,
                _ -> Optional.of("prod"));
    }

    /// Prunes, and returns for each backup, the newest first, why it was kept.
    public List<String> prune(int last) {
        var retention = keeping(last);
        var decisions = retention.decide((_, _) -> {});
        retention.delete(decisions);
        return decisions.stream()
                .map(decision -> ArchiveFixture.ENGLISH.text(decision.why()))
                .toList();
    }

    private Instant tick() {
        now = now.plus(Duration.ofHours(1));
        return now;
    }
}
