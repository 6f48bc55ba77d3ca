package dev.pileus.model.internal.backup.retention;

import dev.pileus.model.change.internal.DataIdentity;
import dev.pileus.model.internal.backup.store.BackupItem;
import dev.pileus.model.internal.backup.store.BackupManifest;
import dev.pileus.model.internal.backup.store.StoredBackup;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which backups of one cluster are kept. Touches no file. Used once.
///
/// Each scope is a series of its own. A backup that the policy does not keep is thinned to its last
/// copies: the archives of which no later backup that stays has a good copy. Without any, it is
/// deleted. A damaged copy takes its backup out of the count, and the decision starts again.
final class RetentionSelection {
    private final List<StoredBackup> backups;
    private final RetentionPolicy policy;
    private final Clock clock;
    private final BiPredicate<StoredBackup, BackupItem> isGood;
    private final Map<String, Boolean> checked = new HashMap<>();
    private final Set<String> damaged = new HashSet<>();
    private final Map<String, List<Phrase>> reasons = new HashMap<>();
    private final Map<String, List<BackupItem>> remaining = new HashMap<>();

    private record Copy(StoredBackup backup, BackupItem item) {}

    /// Creates the selection.
    ///
    /// @param isGood verifies an archive; called once for each on which a deletion relies
    RetentionSelection(
            List<StoredBackup> backups,
            RetentionPolicy policy,
            Clock clock,
            BiPredicate<StoredBackup, BackupItem> isGood) {
        this.backups =
                backups.stream()
                        .sorted(Comparator.comparing(StoredBackup::startedAt).reversed())
                        .toList();
        this.policy = policy;
        this.clock = clock;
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
                                reasons.getOrDefault(one.name(), List.of()),
                                remaining.getOrDefault(one.name(), one.items()),
                                damaged.contains(one.name())))
                .toList();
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
        return Optional.of(policy.words()).filter(_ -> policy.keepsAll());
    }

    /// Counts complete backups among themselves, and incomplete ones among all, so that only
    /// complete ones displace others of both kinds.
    private void applyPolicy(List<StoredBackup> series) {
        var amongComplete = select(series.stream().filter(StoredBackup::isComplete));
        var amongAll = select(series.stream());
        for (var backup : series) {
            var why = (backup.isComplete() ? amongComplete : amongAll).get(backup.startedAt());
            if (why != null) {
                reasons.put(backup.name(), why);
            }
        }
    }

    private Map<Instant, List<Phrase>> select(Stream<StoredBackup> series) {
        return policy.select(
                series.map(StoredBackup::startedAt).distinct().toList(), clock.getZone());
    }

    /// Returns false if a copy that would remain is damaged.
    private boolean keepLastCopies(List<StoredBackup> counted) {
        var survivors = new HashMap<DataIdentity, Copy>();
        // A killed thinning leaves two backups of one time, of which the smaller comes first.
        var order =
                Comparator.comparing(StoredBackup::startedAt)
                        .reversed()
                        .thenComparing(one -> !isKept(one))
                        .thenComparingInt(one -> one.items().size());
        for (var backup : counted.stream().sorted(order).toList()) {
            if (isKept(backup)) {
                addCopies(backup, backup.items(), survivors);
                continue;
            }
            var last = LastCopies.of(backup, survivors.keySet());
            var staying = LastCopies.withVolumes(last, backup);
            remaining.put(backup.name(), staying);
            if (!last.isEmpty()) {
                var names = DataIdentity.names(last.stream().map(BackupItem::identity).toList());
                reasons.put(backup.name(), List.of(Phrase.of(RetentionDecision.LAST_COPY, names)));
            }
            var reliedOn =
                    Stream.of(
                            successor(backup, counted),
                            backup.items().stream()
                                    .map(item -> survivors.get(item.identity()))
                                    .filter(Objects::nonNull),
                            staying.stream().map(item -> new Copy(backup, item)));
            boolean removes = last.isEmpty() || staying.size() < backup.items().size();
            if (removes && !reliedOn.flatMap(copies -> copies).allMatch(this::verify)) {
                return false;
            }
            addCopies(backup, last, survivors);
        }
        return true;
    }

    /// Returns the archives of the newest complete backup of the same series, which must be whole
    /// before an older one goes.
    private static Stream<Copy> successor(StoredBackup backup, List<StoredBackup> counted) {
        var scope = backup.manifest().map(BackupManifest::scope);
        return counted.stream()
                .filter(one ->
                        one.isComplete() && one.manifest().map(BackupManifest::scope).equals(scope))
                .limit(1)
                .flatMap(one -> one.items().stream().map(item -> new Copy(one, item)));
    }

    /// Prefers complete backups, so that a damaged one is found before it displaces a good one.
    private static void addCopies(
            StoredBackup backup, List<BackupItem> items, Map<DataIdentity, Copy> survivors) {
        items.stream()
                .filter(item -> !backup.manifest().orElseThrow().mayLackFiles(item))
                .forEach(item ->
                        survivors.merge(
                                item.identity(),
                                new Copy(backup, item),
                                (later, earlier) ->
                                        later.backup().isComplete() || !backup.isComplete()
                                                ? later
                                                : earlier));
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
