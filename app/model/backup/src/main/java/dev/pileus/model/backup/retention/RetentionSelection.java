package dev.pileus.model.backup.retention;

import dev.pileus.model.backup.retention.Survivors.Copy;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which backups of one cluster are kept. Touches no file. Used once.
///
/// Each scope is a series of its own. A backup that the policy does not keep is thinned to its last
/// copies: the archives of which no later backup that stays has an intact copy with the same
/// merits. Without any, it is deleted. A damaged copy takes its backup out of the count, and the
/// decision starts again.
final class RetentionSelection {
    private final List<StoredBackup> backups;
    private final RetentionPolicy policy;
    private final Clock clock;
    private final BackupWorth worth;
    private final BiPredicate<StoredBackup, BackupItem> isGood;
    private final Map<String, Boolean> checked = new HashMap<>();
    private final Set<String> damaged = new HashSet<>();
    private final Map<String, List<Phrase>> reasons = new HashMap<>();
    private final Map<String, List<BackupItem>> remaining = new HashMap<>();

    /// Creates the selection.
    ///
    /// @param isGood verifies an archive; called once for each on which a deletion relies
    RetentionSelection(
            List<StoredBackup> backups,
            RetentionPolicy policy,
            Clock clock,
            BackupWorth worth,
            BiPredicate<StoredBackup, BackupItem> isGood) {
        this.backups =
                backups.stream()
                        .sorted(Comparator.comparing(StoredBackup::startedAt).reversed())
                        .toList();
        this.policy = policy;
        this.clock = clock;
        this.worth = worth;
        this.isGood = isGood;
    }

    /// Returns a decision for each backup, newest first.
    List<RetentionDecision> decide() {
        List<StoredBackup> counted;
        do {
            reasons.clear();
            remaining.clear();
            backups.forEach(
                    one -> exemption(one).ifPresent(why -> reasons.put(one.name(), List.of(why))));
            counted = backups.stream().filter(one -> !isKept(one)).toList();
            counted.stream()
                    .filter(one -> one.state() != StoredBackup.State.THINNED)
                    .collect(Collectors.groupingBy(one -> one.manifest().orElseThrow().scope()))
                    .values()
                    .forEach(this::applyPolicy);
        } while (!keepLastCopies(counted));
        return backups.stream()
                .map(one ->
                        new RetentionDecision(
                                one,
                                reasonsOf(one),
                                remaining.getOrDefault(one.name(), one.items()),
                                damaged.contains(one.name())))
                .toList();
    }

    /// Returns why a backup stays, and then whether it has failed its test.
    private List<Phrase> reasonsOf(StoredBackup backup) {
        var all = new ArrayList<>(reasons.getOrDefault(backup.name(), List.of()));
        if (isKept(backup)
                && !remaining.containsKey(backup.name())
                && worth.rating(backup).tone() == Tone.DANGER) {
            all.add(Phrase.of("retention.failedTest"));
        }
        return all;
    }

    /// Returns why a backup is neither counted nor deleted.
    private Optional<Phrase> exemption(StoredBackup backup) {
        var state = damaged.contains(backup.name()) ? StoredBackup.State.DAMAGED : backup.state();
        if (!EnumSet.of(
                        StoredBackup.State.COMPLETE,
                        StoredBackup.State.INCOMPLETE,
                        StoredBackup.State.THINNED)
                .contains(state)) {
            return Optional.of(Phrase.of("retention.uncounted", state.words()));
        }
        if (backup.startedAt().isAfter(clock.instant())) {
            return Optional.of(Phrase.of("retention.future"));
        }
        if (worth.unread().isPresent()) {
            return Optional.of(Phrase.of("retention.uncounted", worth.unread().get()));
        }
        return Optional.of(policy.words()).filter(_ -> policy.keepsAll());
    }

    /// Lets a backup be displaced only by those that are as good. One that lacks nothing but has a
    /// `CaptureFault` thus displaces all but the complete ones of one moment, so that an instance
    /// that is too large to pause does not keep a second series for ever.
    private void applyPolicy(List<StoredBackup> series) {
        var amongComplete = select(series.stream().filter(StoredBackup::isComplete));
        var amongWhole = select(series.stream().filter(RetentionSelection::lacksNothing));
        var amongAll = select(series.stream());
        for (var backup : series) {
            var among = lacksNothing(backup) ? amongWhole : amongAll;
            if (backup.isComplete()
                    && backup.items().stream().allMatch(item -> item.capture().isOneMoment())) {
                among = amongComplete;
            }
            var why = among.get(backup.startedAt());
            if (why != null) {
                reasons.put(backup.name(), why);
            }
        }
    }

    private static boolean lacksNothing(StoredBackup backup) {
        return backup.requireManifest().lacksNothing();
    }

    private Map<Instant, List<Phrase>> select(Stream<StoredBackup> series) {
        return policy.select(
                series.map(StoredBackup::startedAt).distinct().toList(), clock.getZone());
    }

    /// Returns false if a copy that would remain is damaged.
    private boolean keepLastCopies(List<StoredBackup> counted) {
        var survivors = new Survivors(worth);
        // A killed thinning leaves two backups of one time, of which the smaller comes first.
        var order =
                Comparator.comparing(StoredBackup::startedAt)
                        .reversed()
                        .thenComparing(one -> !isKept(one))
                        .thenComparingInt(one -> one.items().size());
        for (var backup : counted.stream().sorted(order).toList()) {
            if (isKept(backup)) {
                survivors.add(backup, backup.items());
                continue;
            }
            var last = survivors.irreplaceable(backup);
            var staying = LastCopies.withVolumes(last, backup);
            remaining.put(backup.name(), staying);
            if (!last.isEmpty()) {
                reasons.put(backup.name(), survivors.reasons(backup, last));
            }
            var reliedOn =
                    Stream.of(
                            successor(backup, counted),
                            backup.items().stream()
                                    .flatMap(item -> survivors.replacement(backup, item).stream()),
                            staying.stream().map(item -> new Copy(backup, item)));
            boolean removes = last.isEmpty() || staying.size() < backup.items().size();
            if (removes && !reliedOn.flatMap(copies -> copies).allMatch(this::verify)) {
                return false;
            }
            survivors.add(backup, last);
        }
        return true;
    }

    /// Returns the archives of the newest backup of the same series that lacks nothing, which must
    /// be whole before an older one goes.
    private static Stream<Copy> successor(StoredBackup backup, List<StoredBackup> counted) {
        var scope = backup.manifest().map(BackupManifest::scope);
        return counted.stream()
                .filter(one ->
                        lacksNothing(one)
                                && one.manifest().map(BackupManifest::scope).equals(scope))
                .limit(1)
                .flatMap(one -> one.items().stream().map(item -> new Copy(one, item)));
    }

    private boolean verify(Copy copy) {
        boolean good =
                checked.computeIfAbsent(
                        copy.backup().name() + "/" + copy.item().file(),
                        _ -> isGood.test(copy.backup(), copy.item()));
        if (!good) {
            damaged.add(copy.backup().name());
        }
        return good;
    }

    private boolean isKept(StoredBackup backup) {
        return reasons.containsKey(backup.name());
    }
}
