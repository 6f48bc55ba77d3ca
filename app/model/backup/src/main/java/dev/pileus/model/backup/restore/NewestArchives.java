package dev.pileus.model.backup.restore;

import static dev.pileus.model.backup.restore.BackupHistory.manifest;

import dev.pileus.model.backup.restore.BackupHistory.Archive;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.ItemTitles;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Puts a restore together from several backups: all that existed when they last saw the selection,
/// each from its newest whole archive. Used once; blocks.
final class NewestArchives {
    private final RestoreSelection selection;
    private final BackupHistory history;
    private final List<StoredBackup> misdated;

    /// The backups from the newest one that knows the selection, which may have been deleted since.
    private final List<StoredBackup> witnesses;

    /// What existed, by label, with the omission that describes it if it has no archive.
    private final Map<String, BackupOmission> wanted = new LinkedHashMap<>();

    private final List<Remark> remarks = new ArrayList<>();

    /// Prepares the choice among backups that have a manifest.
    ///
    /// @param backups newest first, followed by `misdated`; at least one
    /// @param misdated those of unknown age
    NewestArchives(
            List<StoredBackup> backups, List<StoredBackup> misdated, RestoreSelection selection) {
        this.selection = selection;
        this.misdated = misdated;
        history = new BackupHistory(backups);
        var knowing = backups.stream().dropWhile(one -> !knowsSelection(one)).toList();
        witnesses = knowing.isEmpty() ? backups : knowing;
    }

    RestoreSource source() {
        witnesses.forEach(this::addExisting);
        var chosen = history.choose(List.copyOf(wanted.keySet()));
        var base = base(chosen);
        var omissions = new ArrayList<BackupOmission>();
        wanted.forEach((label, lack) -> {
            if (!chosen.containsKey(label)) {
                omissions.add(lack);
                if (!history.archives(label).isEmpty()) {
                    remarks.add(Remark.caution("restore.choice.damaged", label));
                }
            }
        });
        for (var backup : witnesses.subList(0, witnesses.indexOf(base) + 1)) {
            for (var one : manifest(backup).omissions()) {
                if (BackupHistory.namesLack(one) || chosen.containsKey(one.subject())) {
                    continue;
                }
                if (backup.equals(base) && !wasReachedEarlier(one)) {
                    omissions.add(one);
                } else if (mayHideSelected(backup, one)) {
                    omissions.add(
                            one.subject().isEmpty()
                                    ? new BackupOmission(one.reason(), backup.id(), one.detail())
                                    : one);
                } else if (one.reason().isFault() && !selection.isSingle()) {
                    remarks.add(
                            Remark.caution(
                                    "restore.choice.blind", backup.id(), one.remark().headline()));
                }
            }
        }
        chosen.values().forEach(one -> explain(one, chosen));
        return new RestoreSource(base, scope(base), chosen, omissions, remarks);
    }

    private boolean knowsSelection(StoredBackup backup) {
        return selection.equals(RestoreSelection.EVERYTHING)
                || selected(backup).findAny().isPresent();
    }

    /// Returns the selected instances and volumes that a backup has seen, each as if it were
    /// missing.
    private Stream<BackupOmission> selected(StoredBackup backup) {
        return Stream.concat(
                manifest(backup).omissions().stream()
                        .filter(BackupHistory::namesLack)
                        .filter(one -> selection.covers(one.subject().replaceFirst("/.*", ""))),
                backup.items().stream()
                        .filter(selection::includes)
                        .map(item -> new BackupOmission(Reason.FAILED, item.label(), "")));
    }

    private void addExisting(StoredBackup backup) {
        var newer = witnesses.subList(0, witnesses.indexOf(backup));
        selected(backup)
                .filter(one -> !wanted.containsKey(one.subject()))
                .filter(one ->
                        isOnlyMisdated(one.subject())
                                || newer.stream()
                                        .noneMatch(later ->
                                                BackupHistory.showsDeleted(later, one.subject())))
                .forEach(one -> wanted.put(one.subject(), one));
    }

    /// Such a backup may be the last one, so no other shows that its content was deleted.
    private boolean isOnlyMisdated(String label) {
        return history.archives(label).stream()
                .limit(1)
                .anyMatch(one -> misdated.contains(one.backup()));
    }

    /// Returns the backup whose definitions count.
    private StoredBackup base(Map<String, Archive> chosen) {
        var ofSingle =
                chosen.values().stream()
                        .filter(one -> selection.isSingle() && selection.includes(one.item()))
                        .map(Archive::backup)
                        .filter(witnesses::contains);
        var sighted =
                covering()
                        .filter(one ->
                                manifest(one).omissions().stream()
                                        .map(BackupOmission::reason)
                                        .noneMatch(BackupHistory.BLIND::contains));
        return Stream.of(ofSingle, sighted, covering(), witnesses.stream())
                .flatMap(Function.identity())
                .findFirst()
                .orElseThrow();
    }

    private Stream<StoredBackup> covering() {
        return witnesses.stream().filter(one -> selection.isWithin(manifest(one).scope()));
    }

    /// Returns whether something selected may have existed that the backup could not even name. The
    /// cluster still lists what an unreachable member holds.
    private boolean mayHideSelected(StoredBackup backup, BackupOmission omission) {
        return BackupHistory.BLIND.contains(omission.reason())
                && (selection.project().isEmpty()
                        || manifest(backup).scope().includesProject(selection.project()));
    }

    private boolean wasReachedEarlier(BackupOmission omission) {
        return omission.reason() == Reason.UNREACHABLE
                && covering()
                        .map(BackupHistory::manifest)
                        .anyMatch(one ->
                                one.cluster().members().contains(omission.subject())
                                        && !one.omissions().contains(omission));
    }

    private void explain(Archive archive, Map<String, Archive> chosen) {
        var label = archive.item().label();
        history.newest(label)
                .filter(newest -> !newest.isWith(archive))
                .ifPresent(newest ->
                        remarks.add(
                                Remark.caution(
                                        "restore.choice.together",
                                        ItemTitles.of(label),
                                        archive.backup().id(),
                                        newest.backup().id())));
        if (archive.item().kind() == BackupItem.Kind.INSTANCE) {
            history.volumesOf(archive)
                    .map(one -> chosen.getOrDefault(one.item().label(), one))
                    .filter(one -> !one.isWith(archive))
                    .forEach(one ->
                            remarks.add(
                                    Remark.caution(
                                            "restore.choice.apart",
                                            label,
                                            ItemTitles.of(one.item().label()))));
        }
    }

    /// Without a backup of the whole selection, names all that the others were limited to.
    private BackupScope scope(StoredBackup base) {
        if (selection.isSingle() || covering().findAny().isPresent()) {
            return manifest(base).scope();
        }
        var scopes = witnesses.stream().map(one -> manifest(one).scope()).toList();
        return new BackupScope(
                scopes.stream().flatMap(one -> one.projects().stream()).toList(),
                scopes.stream().flatMap(one -> one.names().stream()).toList(),
                scopes.stream().flatMap(one -> one.tags().stream()).toList());
    }
}
