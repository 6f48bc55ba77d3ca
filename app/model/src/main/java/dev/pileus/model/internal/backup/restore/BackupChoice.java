package dev.pileus.model.internal.backup.restore;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.backup.store.BackupFolder;
import dev.pileus.model.internal.backup.store.BackupManifest;
import dev.pileus.model.internal.backup.store.StoredBackup;
import dev.pileus.model.text.Phrase;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/// The backups that a command restores from.
public final class BackupChoice {
    /// The digits of a fingerprint that are shown, and needed to name a cluster.
    private static final int FINGERPRINT = 12;

    private static final String LATEST = "latest";

    private final RestoreSource source;
    private final List<Phrase> notices;
    private final InstantSource time;

    private BackupChoice(RestoreSource source, List<Phrase> notices, InstantSource time) {
        this.source = source;
        this.notices = notices;
        this.time = time;
    }

    static BackupChoice of(StoredBackup backup, InstantSource time) {
        return new BackupChoice(RestoreSource.of(backup), List.of(), time);
    }

    /// Finds the named backup, or else the newest whole archive of everything selected; blocks. A
    /// backup that is dated in the future counts as the oldest.
    ///
    /// @throws FailedException if there is none, or the cluster is ambiguous
    public static BackupChoice of(
            BackupLocation location, RestoreSelection selection, InstantSource time) {
        var from = location.folder();
        var id = location.id();
        var cluster = location.cluster();
        var all =
                (Files.exists(from.resolve(BackupManifest.FILE))
                                ? List.of(BackupFolder.readOne(from))
                                : new BackupFolder(from).list())
                        .stream()
                                .filter(one ->
                                        one.manifest()
                                                .map(manifest -> isOf(manifest.cluster(), cluster))
                                                .orElse(true))
                                .toList();
        boolean isOne = all.size() == 1 && all.getFirst().directory().equals(from);
        if (id.isEmpty() ? isOne : !id.equals(LATEST)) {
            return all.stream()
                    .filter(one ->
                            id.isEmpty()
                                    || one.id().equals(id)
                                    || id.equals(String.valueOf(one.directory().getFileName())))
                    .findFirst()
                    .map(one -> of(one, time))
                    .orElseThrow(() ->
                            new FailedException(Phrase.of("backup.unknown", from.toString(), id)));
        }
        requireOneCluster(all);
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
                            ? Phrase.of("restore.choice.none", from.toString())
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
        return new BackupChoice(source, Stream.concat(future, passedOver).toList(), time);
    }

    /// Returns the backup whose definitions and settings count.
    public StoredBackup backup() {
        return source.backup();
    }

    /// Returns a sentence for each of the newest backups that were passed over.
    public List<Phrase> notices() {
        return notices;
    }

    RestoreSource source() {
        return source;
    }

    InstantSource time() {
        return time;
    }

    private static boolean hasEnded(StoredBackup backup) {
        return backup.state() != StoredBackup.State.PARTIAL
                && backup.state() != StoredBackup.State.THINNED;
    }

    private static boolean isOf(BackupManifest.Source source, String cluster) {
        return source.name().equals(cluster)
                || cluster.isEmpty()
                || (cluster.length() >= FINGERPRINT && source.certificate().startsWith(cluster));
    }

    private static void requireOneCluster(List<StoredBackup> backups) {
        var clusters = new LinkedHashMap<String, String>();
        backups.stream()
                .flatMap(one -> one.manifest().stream())
                .map(BackupManifest::cluster)
                .forEach(one ->
                        clusters.putIfAbsent(
                                one.certificate(),
                                one.name()
                                        + " ("
                                        + one.certificate()
                                                .substring(
                                                        0,
                                                        Math.min(
                                                                FINGERPRINT,
                                                                one.certificate().length()))
                                        + ")"));
        if (clusters.size() > 1) {
            throw new FailedException(
                    Phrase.of("restore.choice.clusters", String.join(", ", clusters.values())));
        }
    }
}
