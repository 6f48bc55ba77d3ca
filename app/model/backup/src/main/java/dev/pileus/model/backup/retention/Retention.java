package dev.pileus.model.backup.retention;

import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/// Applies a policy to the backups in a store, to each cluster's apart. Methods block, and throw a
/// [FailedException] with a text for the user.
///
/// @param configuration the console's configuration directory
/// @param cluster returns the key of a backup's cluster; empty to ignore the backup
public record Retention(
        BackupStore store,
        Path configuration,
        RetentionPolicy policy,
        Clock clock,
        Function<StoredBackup, Optional<String>> cluster) {
    /// Receives the progress of verifying an archive, and may throw to cancel.
    public interface Listener {
        void verifying(Phrase what, double share);

        static Listener of(PlannedChange.Progress progress) {
            return (what, share) -> {
                if (progress.isStopped()) {
                    throw new FailedException(Phrase.of("plan.stopped"));
                }
                progress.tell(what, share);
            };
        }
    }

    /// Decides on the assumption that all archives are good, and reads none.
    ///
    /// @param coming backups that will exist by then
    public List<RetentionDecision> forecast(BackupListing listing, List<StoredBackup> coming) {
        var stored = listing.stream().map(LastCopies::abridged);
        return decide(Stream.concat(coming.stream(), stored).toList(), worth(), (_, _) -> true);
    }

    /// Decides likewise on the backups that are there, and fails as [#decide] would if the results
    /// of tests cannot be read.
    List<RetentionDecision> forecast() {
        var backups = store.exists() ? read() : List.<StoredBackup>of();
        return decide(backups, requireWorth(), (_, _) -> true);
    }

    /// Decides after verifying the copies that would remain. Changes nothing.
    public List<RetentionDecision> decide(Listener listener) {
        var backups = read();
        return decide(
                backups,
                requireWorth(),
                (backup, item) -> {
                    var what = Phrase.of("retention.verifying", backup.id(), item.title());
                    return BackupVerifier.verify(
                                    backup,
                                    item,
                                    bytes ->
                                            listener.verifying(what, (double) bytes / item.bytes()))
                            .isEmpty();
                });
    }

    private BackupWorth requireWorth() {
        var worth = worth();
        if (worth.unread().isPresent()) {
            throw new FailedException(worth.unread().get());
        }
        return worth;
    }

    private BackupWorth worth() {
        return policy.keepsAll() ? BackupWorth.UNTESTED : BackupWorth.read(configuration, store);
    }

    private List<StoredBackup> read() {
        return store.stream().map(LastCopies::abridged).toList();
    }

    private List<RetentionDecision> decide(
            List<StoredBackup> backups,
            BackupWorth worth,
            BiPredicate<StoredBackup, BackupItem> isGood) {
        var byCluster = new LinkedHashMap<String, List<StoredBackup>>();
        backups.forEach(one ->
                cluster.apply(one)
                        .ifPresent(key ->
                                byCluster.computeIfAbsent(key, _ -> new ArrayList<>()).add(one)));
        return byCluster.values().stream()
                .flatMap(own ->
                        new RetentionSelection(own, policy, clock, worth, isGood).decide().stream())
                .toList();
    }

    /// Returns whether the remarks of [#delete] report neither damage nor a backup left undeleted.
    public static boolean succeeded(List<Remark> remarks) {
        return remarks.stream()
                .noneMatch(one -> one.tone() == Tone.DANGER || one.tone() == Tone.CAUTION);
    }

    /// Carries out decisions. The caller has held the store's lock since before [#decide].
    ///
    /// @return what was done; a remark of the tone `DANGER` for each backup found damaged
    public List<Remark> delete(List<RetentionDecision> decisions) {
        var remarks = new ArrayList<Remark>();
        for (var one : decisions) {
            if (one.damaged()) {
                remarks.add(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("retention.damaged", one.name()),
                                one.backup().mark(true).orElse(Phrase.verbatim(""))));
            }
        }
        try {
            var doomed =
                    decisions.stream()
                            .filter(one -> !one.isKept())
                            .map(one -> one.backup().name())
                            .toList();
            var remaining = new LinkedHashMap<String, Set<String>>();
            decisions.stream()
                    .filter(RetentionDecision::isThinned)
                    .forEach(one -> remaining.put(one.backup().name(), one.remainingFiles()));
            var thinned = store.remove(doomed, remaining, remarks::add);
            remarks.add(
                    thinned.isPresent()
                            ? new Remark(
                                    Tone.OK,
                                    Phrase.of(
                                            "retention.done",
                                            doomed.size(),
                                            decisions.size() - doomed.size()),
                                    RetentionDecision.deleted(decisions))
                            : Remark.caution("retention.inUse"));
            if (thinned.orElse(0) > 0) {
                remarks.add(Remark.neutral("retention.thinned", thinned.getAsInt()));
            }
            RetentionDecision.lastCopies(decisions).ifPresent(remarks::add);
            remarks.addAll(store.sweep());
        } catch (IOException e) {
            remarks.add(
                    Remark.danger("retention.failed", store.location(), ArchiveTransfer.reason(e)));
        } catch (StoreException e) {
            remarks.add(Remark.danger("retention.failed", store.location(), e.words()));
        }
        return remarks;
    }
}
