package dev.pileus.model.backup.restore;

import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.restore.BackupHistory.Archive;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.connections.DefaultClusterName;
import dev.pileus.model.connections.KnownClusters;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The backups that a command restores from.
public final class BackupChoice {
    /// The digits of a fingerprint that are shown, and needed to name a cluster.
    private static final int FINGERPRINT = 12;

    private static final String LATEST = "latest";

    private final RestoreSource source;
    private final List<Phrase> notices;

    /// The backups among which it was made, newest first; empty if the user has named one.
    private final List<StoredBackup> candidates;

    private final InstantSource time;
    private final Function<BackupStore, BackupWorth> worth;

    private BackupChoice(
            RestoreSource source,
            List<Phrase> notices,
            List<StoredBackup> candidates,
            InstantSource time,
            Function<BackupStore, BackupWorth> worth) {
        this.source = source;
        this.notices = notices;
        this.candidates = candidates;
        this.time = time;
        this.worth = worth;
    }

    /// Returns all of one backup, which the user has named.
    public static BackupChoice of(
            StoredBackup backup, InstantSource time, Function<BackupStore, BackupWorth> worth) {
        return new BackupChoice(RestoreSource.of(backup), List.of(), List.of(), time, worth);
    }

    /// Finds the named backup, or else the newest whole archive of everything selected; blocks. A
    /// backup that is dated in the future counts as the oldest.
    ///
    /// @throws FailedException if there is none, or the cluster is ambiguous
    public static BackupChoice of(
            BackupLocation location,
            Path configuration,
            RestoreSelection selection,
            InstantSource time) {
        var from = location.folder();
        var id = location.id();
        var cluster = location.cluster();
        var store = BackupStores.of(from, configuration);
        Function<BackupStore, BackupWorth> worth =
                tested -> BackupWorth.read(configuration, tested);
        var single = store.single();
        boolean isNamed = id.isEmpty() ? single.isPresent() : !id.equals(LATEST);
        var candidates =
                single.map(Stream::of)
                        .orElseGet(() ->
                                store.names().stream()
                                        .filter(name -> !isNamed || name.startsWith(id))
                                        .map(name -> StoredBackup.read(store, name)))
                        .toList();
        var all =
                candidates.stream()
                        .filter(one ->
                                one.manifest()
                                        .map(manifest -> isOf(manifest.cluster(), cluster))
                                        .orElse(true))
                        .toList();
        if (isNamed && !(id.isEmpty() && all.isEmpty())) {
            return all.stream()
                    .filter(one -> id.isEmpty() || one.id().equals(id) || one.name().equals(id))
                    .findFirst()
                    .map(one -> of(one, time, worth))
                    .orElseThrow(() -> new FailedException(Phrase.of("backup.unknown", from, id)));
        }
        var known = new ClusterRegistry(configuration).read();
        var clusters = clusters(all, known);
        if (clusters.size() > 1) {
            throw new FailedException(
                    Phrase.of("restore.choice.clusters", String.join(", ", clusters)));
        }
        if (clusters.isEmpty() && !clusters(candidates, known).isEmpty()) {
            var others = String.join(", ", clusters(candidates, known));
            throw new FailedException(Phrase.of("restore.choice.others", from, cluster, others));
        }
        var now = time.instant();
        // If all are in the future, it is this computer's clock that is wrong.
        boolean dated = all.stream().anyMatch(one -> !one.isFuture(now));
        var misdated = all.stream().filter(one -> dated && one.isFuture(now)).toList();
        var ordered = all.stream().sorted(Comparator.comparing(misdated::contains)).toList();
        var usable =
                ordered.stream()
                        .filter(one -> id.isEmpty() ? one.manifest().isPresent() : hasEnded(one))
                        .toList();
        if (usable.isEmpty()) {
            throw new FailedException(
                    all.isEmpty()
                            ? Phrase.of("restore.choice.none", from)
                            : Phrase.of(
                                    "restore.choice.flawed",
                                    all.getFirst().id(),
                                    all.getFirst().state().words()));
        }
        var source =
                id.isEmpty()
                        ? new NewestArchives(usable, misdated, selection).source()
                        : RestoreSource.of(usable.getFirst());
        var passedOver =
                ordered.stream()
                        .takeWhile(one -> !one.equals(source.backup()))
                        .filter(one ->
                                source.archives().values().stream()
                                        .noneMatch(used -> used.backup().equals(one)))
                        .limit(3)
                        .map(one ->
                                one.isComplete()
                                        ? Phrase.of("restore.choice.narrower", one.id())
                                        : Phrase.of(
                                                "restore.choice.newer",
                                                one.id(),
                                                one.state().words()));
        var future = misdated.stream().map(one -> Phrase.of("restore.choice.future", one.id()));
        var notices = new ArrayList<>(Stream.concat(future, passedOver).toList());
        notices.addAll(store.orphans());
        return new BackupChoice(
                source, notices, id.isEmpty() ? usable : usable.subList(0, 1), time, worth);
    }

    /// Finds the one backup that a request names; blocks.
    public static StoredBackup find(BackupLocation location, Sources sources) {
        return of(
                        location,
                        sources.book().directory(),
                        RestoreSelection.EVERYTHING,
                        sources.clock())
                .backup();
    }

    /// Returns the backup whose definitions and settings count.
    public StoredBackup backup() {
        return source.backup();
    }

    /// Returns a sentence for each of the newest backups that were passed over.
    public List<Phrase> notices() {
        return notices;
    }

    /// Returns the chosen archives, which may be of several backups.
    public List<BackupItem> items() {
        return source.archives().values().stream().map(Archive::item).toList();
    }

    public StoredBackup backupOf(BackupItem item) {
        return source.archive(item).backup();
    }

    /// Returns the cautions about the choice.
    public List<Remark> remarks() {
        return source.remarks();
    }

    /// Returns the cautions for those of some chosen archives that have failed their test; blocks.
    public List<Remark> testCautions(List<BackupItem> items) {
        var known = worth.apply(backup().store());
        return byBackup(items)
                .flatMap(alike -> known.cautions(backupOf(alike.getFirst()), alike).stream())
                .distinct()
                .toList();
    }

    /// Returns those of the [#testCautions] that are conclusive failures; blocks.
    List<Remark> failures(List<BackupItem> items) {
        var known = worth.apply(backup().store());
        return byBackup(items)
                .flatMap(alike ->
                        known.conclusiveFailures(backupOf(alike.getFirst()), alike).stream())
                .toList();
    }

    /// Returns the obstacles for archives that have failed their test, unless the user has named
    /// their backup; blocks. Taking an older one unasked would lose the later changes.
    public List<Remark> refusals(List<BackupItem> items) {
        if (candidates.isEmpty()) {
            return List.of();
        }
        var refusals = new ArrayList<Remark>();
        for (var alike : byBackup(items).toList()) {
            var backup = backupOf(alike.getFirst());
            for (var failure : failures(alike)) {
                refusals.add(
                        new Remark(
                                Tone.DANGER,
                                failure.headline(),
                                Phrase.of("restore.choice.failed", failure.detail(), backup.id())));
            }
        }
        return refusals;
    }

    /// Returns for each backup a caution that names those of some chosen archives which it holds.
    public List<Remark> origins(List<BackupItem> items) {
        return byBackup(items)
                .map(alike ->
                        Remark.caution(
                                "restore.choice.origin",
                                backupOf(alike.getFirst()).id(),
                                new Phrase.FullMoment(backupOf(alike.getFirst()).startedAt()),
                                RestoreDraft.someItems(
                                        alike.stream().map(BackupItem::label).toList())))
                .toList();
    }

    private Stream<List<BackupItem>> byBackup(List<BackupItem> items) {
        return items.stream()
                .collect(
                        Collectors.groupingBy(
                                item -> backupOf(item).name(),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values()
                .stream();
    }

    /// Returns the newer backups that should have supplied a chosen archive, but lack it or are
    /// damaged.
    public List<StoredBackup> missedBy(BackupItem item) {
        var label = item.label();
        var chosen = backupOf(item).name();
        return candidates.stream()
                .takeWhile(newer -> !newer.name().equals(chosen))
                .filter(newer -> BackupHistory.hasMissed(newer, label))
                .toList();
    }

    /// Returns what none of the backups can supply.
    public List<BackupOmission> omissions() {
        return source.omissions();
    }

    /// Reads the definitions that the chosen archives need; blocks.
    public BackupDefinitions definitions() {
        return source.definitions();
    }

    RestoreSource source() {
        return source;
    }

    InstantSource time() {
        return time;
    }

    private static boolean hasEnded(StoredBackup backup) {
        return backup.state() != StoredBackup.State.PARTIAL
                && backup.state() != StoredBackup.State.ORPHANED
                && backup.state() != StoredBackup.State.THINNED;
    }

    private static boolean isOf(BackupManifest.Source source, String cluster) {
        return source.name().equals(cluster)
                || cluster.isEmpty()
                || DefaultClusterName.of(source.certificate()).equals(cluster)
                || (cluster.length() >= FINGERPRINT && source.certificate().startsWith(cluster));
    }

    /// Returns the name and fingerprint of each cluster that has one of the backups.
    private static Collection<String> clusters(List<StoredBackup> backups, KnownClusters known) {
        var clusters = new LinkedHashMap<String, String>();
        backups.stream()
                .flatMap(one -> one.manifest().stream())
                .map(BackupManifest::cluster)
                .forEach(one ->
                        clusters.putIfAbsent(
                                known.groupOf(one.certificate()),
                                one.name()
                                        + " ("
                                        + one.certificate()
                                                .substring(
                                                        0,
                                                        Math.min(
                                                                FINGERPRINT,
                                                                one.certificate().length()))
                                        + ")"));
        return clusters.values();
    }
}
