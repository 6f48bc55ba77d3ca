package dev.pileus.model.retention.internal;

import static dev.pileus.model.retention.internal.ArchiveFixture.CLOCK;
import static dev.pileus.model.retention.internal.ArchiveFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.internal.BackupItem;
import dev.pileus.model.backup.internal.BackupScope;
import dev.pileus.model.backup.internal.StoredBackup;
import dev.pileus.model.change.internal.DataIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Random histories with gaps, future dates, narrowed and incomplete backups, re-created instances
/// and rotten archives.
class RetentionPropertiesTest {
    private static final String SEED = "51";
    private static final int TRIES = 200;

    /// A backup, and the name of the instance whose archive in it is damaged.
    record Sample(StoredBackup backup, String rotten) {
        Stream<DataIdentity> goodCopies() {
            return backup.items().stream()
                    .filter(item -> !item.name().equals(rotten))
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
                Arbitraries.of("a:1", "a:2", "b", "c", "d", "e")
                        .list()
                        .uniqueElements(one -> one.charAt(0))
                        .ofMaxSize(3);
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

    private static Set<DataIdentity> goodCopies(List<Sample> samples) {
        return samples.stream().flatMap(Sample::goodCopies).collect(Collectors.toSet());
    }

    private static List<Sample> kept(List<Sample> all, RetentionPolicy policy) {
        return new RetentionSelection(
                        all.stream().map(Sample::backup).toList(),
                        policy,
                        CLOCK,
                        (backup, item) -> !all.contains(new Sample(backup, item.name())))
                .decide().stream()
                        .filter(RetentionDecision::isKept)
                        .flatMap(kept ->
                                all.stream()
                                        .filter(one ->
                                                one.backup().id().equals(kept.backup().id())))
                        .toList();
    }
}
