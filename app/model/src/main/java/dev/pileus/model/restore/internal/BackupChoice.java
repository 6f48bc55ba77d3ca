package dev.pileus.model.restore.internal;

import dev.pileus.model.backup.internal.BackupFolder;
import dev.pileus.model.backup.internal.BackupManifest;
import dev.pileus.model.backup.internal.StoredBackup;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;

/// The backup that a command restores.
///
/// @param skipped the newer backups that were passed over
public record BackupChoice(StoredBackup backup, List<StoredBackup> skipped) {
    /// The digits of a fingerprint that are shown, and needed to name a cluster.
    private static final int FINGERPRINT = 12;

    private static final String LATEST = "latest";

    /// Finds the named backup, or else the newest complete one that was asked to hold the
    /// selection; blocks.
    ///
    /// @param from a folder of backups, or the folder of one
    /// @param id may be empty, or `latest` for the newest that has ended
    /// @param cluster the connection name or the beginning of the fingerprint; may be empty if the
    ///   folder has one cluster
    /// @throws FailedException if there is none, or the cluster is ambiguous
    public static BackupChoice of(
            Path from, String id, String cluster, RestoreSelection selection) {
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
                    .map(one -> new BackupChoice(one, List.of()))
                    .orElseThrow(() ->
                            new FailedException(Phrase.of("backup.unknown", from.toString(), id)));
        }
        requireOneCluster(all);
        var holding =
                all.stream()
                        .filter(one -> one.manifest().isPresent() && holds(one, selection))
                        .toList();
        var candidates = holding.isEmpty() || id.equals(LATEST) ? all : holding;
        var chosen =
                candidates.stream()
                        .filter(one ->
                                id.equals(LATEST)
                                        ? one.state() != StoredBackup.State.PARTIAL
                                        : one.isComplete())
                        .findFirst()
                        .orElseThrow(() ->
                                new FailedException(
                                        holding.isEmpty()
                                                ? Phrase.of("restore.choice.none", from.toString())
                                                : Phrase.of(
                                                        "restore.choice.flawed",
                                                        holding.getFirst().id(),
                                                        holding.getFirst().state().words())));
        return new BackupChoice(chosen, all.subList(0, all.indexOf(chosen)));
    }

    /// Returns a sentence for each of the newest backups that were passed over.
    public List<Phrase> notices() {
        return skipped.stream()
                .limit(3)
                .map(one ->
                        one.isComplete()
                                ? Phrase.of("restore.choice.narrower", one.id())
                                : Phrase.of("restore.choice.newer", one.id(), one.state().words()))
                .toList();
    }

    private static boolean isOf(BackupManifest.Source source, String cluster) {
        return source.name().equals(cluster)
                || cluster.isEmpty()
                || (cluster.length() >= FINGERPRINT && source.certificate().startsWith(cluster));
    }

    private static boolean holds(StoredBackup backup, RestoreSelection selection) {
        var scope = backup.manifest().orElseThrow().scope();
        return selection.isSingle()
                ? backup.items().stream().anyMatch(selection::includes)
                : scope.names().isEmpty() && scope.includesProject(selection.project());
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
