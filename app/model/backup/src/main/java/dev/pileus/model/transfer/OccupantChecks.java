package dev.pileus.model.transfer;

import dev.pileus.api.Flags;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.instances.copies.DeviceFilters;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;

/// Checks what a refresh or a move back does to the instance that has the copy's name.
record OccupantChecks(TransferSurvey survey, TransferFindings found) {
    void checkRefresh(InstanceReading earlier) {
        var title = survey.copyTitle();
        var copy = earlier.instance();
        boolean isCopy = CopyMarker.isCopyOf(survey.instance(), copy);
        if (!isCopy && !survey.goesBack()) {
            found.add(Remark.danger("transfer.refresh.foreign", title, survey.originalTitle()));
            return;
        }
        checkPlace(earlier);
        var former = survey.former();
        former.ifPresent(this::checkVolumeUsers);
        if (former.filter(one -> one.knowledge() == FormerCopy.Knowledge.UNRECORDED).isPresent()) {
            found.add(Remark.caution("transfer.former.unrecorded", title));
            return;
        }
        boolean used = !isCopy || CopyMarker.wasStarted(survey.instance(), copy);
        boolean written = former.filter(one -> !one.writtenDisks().isEmpty()).isPresent();
        var kind = used || written ? Effect.Kind.DATA_LOST : Effect.Kind.DATA_CHANGED;
        found.warn(
                Effect.of(kind, Affected.Type.INSTANCE.named(title), "effect.overwritten"),
                Remark.caution("transfer.refresh.overwrites", title));
        if (isCopy) {
            checkEarlierCopy(earlier, used);
        } else {
            askForOriginal(earlier);
        }
        former.ifPresent(this::checkDeletion);
    }

    private void checkPlace(InstanceReading earlier) {
        var title = survey.copyTitle();
        var wanted = survey.options().place();
        found.refuseIf(!earlier.isStopped(), "transfer.refresh.running", title);
        found.refuseIf(
                !List.of("", earlier.pool()).contains(wanted.pool())
                        || !List.of("", earlier.instance().location()).contains(wanted.member()),
                "transfer.refresh.place",
                title);
        found.refuseIf(
                survey.overwritten().isPresent()
                        && survey.target().image().capabilities().instances().updatesOnRefresh()
                        && survey.targetRules().dropsVolatileKeys(survey.lowLevelKey()),
                "transfer.refresh.limits",
                survey.lowLevelKey());
    }

    private void checkEarlierCopy(InstanceReading earlier, boolean started) {
        var title = survey.copyTitle();
        var deleted = earlier.snapshotsMissingIn(survey.original());
        found.warnOfAny(deleted, "transfer.refresh.snapshots");
        found.deletes(Affected.Type.SNAPSHOT, title, deleted);
        if (started) {
            found.cautions().addFirst(Remark.danger("transfer.refresh.started", title));
            found.losses().add(Phrase.of("transfer.refresh.consent", title));
        } else {
            askForSnapshots(
                    earlier.snapshots().stream()
                            .filter(snapshot ->
                                    CopyMarker.wasTakenOfCopy(
                                            snapshot, survey.instance(), earlier.instance()))
                            .map(InstanceSnapshot::name)
                            .filter(deleted::contains)
                            .sorted()
                            .toList());
        }
    }

    private void checkVolumeUsers(FormerCopy former) {
        for (var volume : former.volumes()) {
            var others = String.join(", ", volume.otherUsers(former.instance()));
            found.refuseIf(!others.isEmpty(), "transfer.former.shared", volume.title(), others);
        }
    }

    /// Asks for what only the former copy holds: written files, stored backups, and the snapshots
    /// that were taken of its volumes.
    private void checkDeletion(FormerCopy former) {
        var title = survey.copyTitle();
        if (!former.writtenDisks().isEmpty()) {
            var disks = String.join(", ", former.writtenDisks());
            found.cautions().addFirst(Remark.danger("transfer.former.changed", title, disks));
            found.losses().add(Phrase.of("transfer.former.consent", title));
        } else if (former.knowledge() == FormerCopy.Knowledge.UNREADABLE) {
            found.add(Remark.caution("transfer.former.unreadable", title));
            found.losses().add(Phrase.of("transfer.former.consent", title));
        }
        askForBackups(title, former.reading().backups());
        for (var copy : survey.volumes()) {
            former.volumes().stream()
                    .filter(volume -> volume.title().equals(copy.copyTitle()))
                    .forEach(volume -> checkVolume(former, volume, copy.original()));
        }
    }

    private void checkVolume(FormerCopy former, VolumeReading volume, VolumeReading original) {
        var title = survey.target().name() + ":" + volume.title();
        boolean used = former.knowledge() == FormerCopy.Knowledge.USED;
        var replaced = Remark.caution("transfer.former.volume", title);
        if (used || former.writtenDisks().contains(volume.title())) {
            found.warn(Effect.overwritten(Affected.Type.VOLUME.named(title)), replaced);
        } else {
            found.add(replaced);
        }
        var own = new ArrayList<>(former.ownSnapshots(volume));
        if (used) {
            // An original has no record of the snapshots that it has sent. Elsewhere, an equal
            // name such as snap0 proves nothing.
            own.removeAll(original.snapshots());
        }
        if (!own.isEmpty()) {
            found.deletes(Affected.Type.SNAPSHOT, title, own);
            found.losses()
                    .add(Phrase.of("transfer.snapshots.consent", title, String.join(", ", own)));
        }
        askForBackups(title, former.volumeBackups().getOrDefault(volume.title(), List.of()));
    }

    private void askForBackups(String owner, List<String> names) {
        if (!names.isEmpty()) {
            found.deletes(Affected.Type.BACKUP, owner, names);
            found.losses().add(Phrase.of("transfer.back.backups", owner, String.join(", ", names)));
        }
    }

    void checkReplacement(ReplacedInstance replaced) {
        var title = survey.copyTitle();
        var there = replaced.planned();
        found.refuseIf(!there.isStopped(), "transfer.back.running", title);
        found.refuseIf(
                survey.target().image().instance(replaced.aside()).isPresent(),
                "transfer.back.taken",
                replaced.asideTitle(),
                title);
        if (!survey.deletes()) {
            found.cautions()
                    .add(Remark.caution("transfer.back.kept", title, replaced.asideTitle()));
            return;
        }
        found.refuseIf(
                Flags.isOn(there.instance().setting("security.protection.delete")),
                "transfer.move.protected",
                title,
                "security.protection.delete");
        askForOriginal(there);
        found.deletes(Affected.Type.BACKUP, title, there.backups());
        if (!there.backups().isEmpty()) {
            found.cautions()
                    .add(
                            Remark.caution(
                                    "transfer.back.backups",
                                    title,
                                    String.join(", ", there.backups())));
        }
    }

    /// Always asks before an instance gives way to its own copy: no record tells what it has
    /// written since it was copied.
    private void askForOriginal(InstanceReading there) {
        var title = survey.copyTitle();
        var dependent =
                DeviceFilters.names(there.instance().expandedDevices(), DeviceFilters::isDependent);
        found.refuseIf(!dependent.isEmpty(), "copies.dependent", String.join(", ", dependent));
        found.cautions()
                .addFirst(Remark.danger("transfer.back.loses", title, survey.originalTitle()));
        found.losses().add(Phrase.of("transfer.back.consent", title));
        askForSnapshots(there.snapshotsMissingIn(survey.original()));
        found.effects().add(Effect.overwritten(Affected.Type.INSTANCE.named(title)));
        found.deletes(Affected.Type.SNAPSHOT, title, there.snapshotsMissingIn(survey.original()));
    }

    private void askForSnapshots(List<String> names) {
        if (!names.isEmpty()) {
            found.losses()
                    .add(
                            Phrase.of(
                                    "transfer.snapshots.consent",
                                    survey.copyTitle(),
                                    String.join(", ", names)));
        }
    }
}
