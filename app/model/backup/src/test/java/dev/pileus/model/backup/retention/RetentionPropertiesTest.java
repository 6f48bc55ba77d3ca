package dev.pileus.model.backup.retention;

import static dev.pileus.model.backup.retention.ArchiveFixture.CLOCK;
import static dev.pileus.model.backup.retention.ArchiveFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.change.DataIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Random histories with gaps, future dates, narrowed and incomplete backups, re-created and
/// ephemeral instances, attached volumes and rotten archives.
class RetentionPropertiesTest {
    private static final String SEED = "51";
    private static final int TRIES = 200;

    /// A backup, and the name of the instance whose archive in it is damaged.
    record Sample(StoredBackup backup, String rotten) {
        Stream<DataIdentity> goodCopies() {
            return backup.items().stream()
                    .filter(item -> !item.name().equals(rotten) && !item.name().equals("tmp"))
                    .map(BackupItem::identity);
        }

        boolean isRegular() {
            return backup.isComplete()
                    && backup.manifest().orElseThrow().scope().isEverything()
                    && !backup.startedAt().isAfter(NOW);
        }
    }

    @Provide
    Arbitrary<List<Sample>> histories() {
        var narrow = new BackupScope(List.of("default"), List.of());
        var instances =
                Arbitraries.of("a:1", "a:2", "b", "c", "app", "vol", "tmp")
                        .list()
                        .uniqueElements(one -> one.replaceFirst(":.*", ""))
                        .ofMaxSize(5);
        return Combinators.combine(
                        Arbitraries.integers().between(-50, 3000),
                        Arbitraries.integers().between(0, 5),
                        instances,
                        Arbitraries.of("a", "b", "c", ""))
                .as((hours, kind, held, rotten) ->
                        new Sample(
                                ArchiveFixture.backup(
                                        Path.of("backups"),
                                        hours,
                                        kind == 5 ? narrow : BackupScope.EVERYTHING,
                                        kind != 4,
                                        held),
                                rotten))
                .list()
                .uniqueElements(one -> one.backup().id())
                .ofMinSize(3)
                .ofMaxSize(25);
    }

    @Provide
    Arbitrary<RetentionPolicy> policies() {
        var count = Arbitraries.integers().between(0, 2);
        return Combinators.combine(count, count, count, Arbitraries.integers().between(-1, 3))
                .as(RetentionPolicy::new)
                .filter(policy -> !policy.keepsAll());
    }

    @Property(seed = SEED, tries = TRIES)
    void everythingWithAGoodCopyKeepsOne(
            @ForAll("histories") List<Sample> all, @ForAll("policies") RetentionPolicy policy) {
        assertThat(goodCopies(kept(all, policy))).isEqualTo(goodCopies(all));
    }

    @Property(seed = SEED, tries = TRIES)
    void noOtherBackupDisplacesARegularOne(
            @ForAll("histories") List<Sample> all, @ForAll("policies") RetentionPolicy policy) {
        var regular =
                all.stream()
                        .filter(Sample::isRegular)
                        .map(one -> one.backup().startedAt())
                        .sorted(Comparator.reverseOrder())
                        .toList();

        assertThat(kept(all, policy))
                .filteredOn(Sample::isRegular)
                .map(one -> one.backup().startedAt())
                .containsAll(policy.select(regular, ZoneOffset.UTC).keySet());
    }

    @Property(seed = SEED, tries = TRIES)
    void aSteadyClusterKeepsNoMoreThanAskedAndASecondRunDeletesNothing(
            @ForAll("histories") List<Sample> all, @ForAll("policies") RetentionPolicy policy) {
        var steady =
                all.stream()
                        .filter(Sample::isRegular)
                        .map(one -> (int) Duration.between(one.backup().startedAt(), NOW).toHours())
                        .map(hours ->
                                new Sample(
                                        ArchiveFixture.backup(
                                                Path.of("backups"),
                                                hours,
                                                BackupScope.EVERYTHING,
                                                true,
                                                List.of("a")),
                                        ""))
                        .toList();
        int monthsAndOldest = policy.monthly() == RetentionPolicy.UNLIMITED ? 6 : policy.monthly();
        var kept = kept(steady, policy);

        assertThat(kept)
                .hasSizeLessThanOrEqualTo(
                        policy.last() + policy.daily() + policy.weekly() + monthsAndOldest)
                .isEqualTo(kept(kept, policy));
    }

    @Property(seed = SEED, tries = TRIES)
    void theNewestGoodCopyOfEverythingStays(
            @ForAll("histories") List<Sample> all, @ForAll("policies") RetentionPolicy policy) {
        assertThat(newest(kept(all, policy))).isEqualTo(newest(all));
    }

    @Property(seed = SEED, tries = TRIES)
    void aThinnedBackupHoldsOnlyLastCopiesAndTheirVolumesAndASecondRunLeavesIt(
            @ForAll("histories") List<Sample> rotting, @ForAll("policies") RetentionPolicy policy) {
        var all = rotting.stream().map(one -> new Sample(one.backup(), "")).toList();
        var newest = newest(all);

        for (var one : decide(all, policy).stream().filter(RetentionDecision::isThinned).toList()) {
            var last =
                    one.backup().items().stream()
                            .filter(item ->
                                    one.backup().startedAt().equals(newest.get(item.identity())))
                            .map(BackupItem::name)
                            .toList();
            assertThat(one.remaining())
                    .containsExactlyInAnyOrderElementsOf(
                            one.backup().items().stream()
                                    .filter(item ->
                                            last.contains(item.name())
                                                    || (item.name().equals("vol")
                                                            && last.contains("app")))
                                    .toList());
        }
        assertThat(decide(kept(all, policy), policy))
                .noneMatch(
                        one -> one.backup().state() == StoredBackup.State.THINNED && one.removes());
    }

    private static Map<DataIdentity, Instant> newest(List<Sample> samples) {
        var newest = new HashMap<DataIdentity, Instant>();
        samples.stream()
                .filter(one -> !one.backup().startedAt().isAfter(NOW))
                .sorted(Comparator.comparing(one -> one.backup().startedAt()))
                .forEach(one ->
                        one.goodCopies()
                                .forEach(data -> newest.put(data, one.backup().startedAt())));
        return newest;
    }

    private static Set<DataIdentity> goodCopies(List<Sample> samples) {
        return samples.stream().flatMap(Sample::goodCopies).collect(Collectors.toSet());
    }

    private static List<RetentionDecision> decide(List<Sample> all, RetentionPolicy policy) {
        return new RetentionSelection(
                        all.stream().map(Sample::backup).toList(),
                        policy,
                        CLOCK,
                        BackupWorth.UNTESTED,
                        (backup, item) -> !all.contains(new Sample(backup, item.name())))
                .decide();
    }

    /// Returns the backups as they are after retention.
    private static List<Sample> kept(List<Sample> all, RetentionPolicy policy) {
        return decide(all, policy).stream()
                .filter(RetentionDecision::isKept)
                .flatMap(kept ->
                        all.stream()
                                .filter(one -> one.backup().equals(kept.backup()))
                                .map(one ->
                                        kept.isThinned()
                                                ? new Sample(thinned(kept), one.rotten())
                                                : one))
                .toList();
    }

    private static StoredBackup thinned(RetentionDecision decision) {
        var whole = decision.backup();
        var old = whole.manifest().orElseThrow();
        var manifest =
                new BackupManifest(
                        1,
                        old.startedAt(),
                        old.finishedAt(),
                        old.cluster(),
                        old.scope(),
                        decision.remaining(),
                        List.of());
        return new StoredBackup(
                whole.id(),
                whole.store(),
                whole.name(),
                StoredBackup.State.THINNED,
                Optional.of(manifest),
                List.of());
    }
}
