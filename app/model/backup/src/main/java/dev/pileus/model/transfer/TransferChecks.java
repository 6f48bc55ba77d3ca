package dev.pileus.model.transfer;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.backup.restore.ImportLimits;
import dev.pileus.model.backup.restore.TargetCheck;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlacementKeys;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.instances.copies.DeviceFilters;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/// Collects the obstacles, cautions and losses of one transfer, without asking a server.
final class TransferChecks {
    private final TransferSurvey survey;
    private final ClusterImage source;
    private final TransferTarget target;
    private final Instance instance;
    private final TransferFindings found = new TransferFindings();

    TransferChecks(TransferSurvey survey, ClusterImage source) {
        this.survey = survey;
        this.source = source;
        this.target = survey.target();
        this.instance = survey.instance();
    }

    TransferPlan plan() {
        checkConnections();
        checkOriginal();
        if (survey.moves()) {
            checkMove();
        } else {
            checkCopy();
        }
        var occupant = new OccupantChecks(survey, found);
        survey.earlier().ifPresent(occupant::checkRefresh);
        survey.replaced().ifPresent(occupant::checkReplacement);
        checkDisks();
        requireRead(survey.source().name(), source, Part.PROFILES);
        requireRead(survey.source().name(), source, Part.NETWORKS);
        found.cautions().addAll(Surroundings.of(survey, source.definitions()));
        checkSnapshots();
        checkTarget();
        found.obstacles().addAll(UnavailableResources.of(survey, source));
        found.effects()
                .addAll(
                        PlacementKeys.effects(
                                instance, survey.options().copy(), List.of(), target.image()));
        return found.plan(survey);
    }

    private void checkConnections() {
        boolean archives = survey.mode() == Mode.ARCHIVE;
        found.obstacles().addAll(target.refusals(source));
        found.refuseIf(
                archives && survey.source().rules().blocksExports(),
                "transfer.rule.export",
                survey.originalTitle());
        found.refuseIf(
                survey.mode() == Mode.PULL && survey.targetRules().isRestricted(),
                "transfer.rule.pull",
                target.name());
        found.refuseIf(survey.crossesProducts() && !archives, "transfer.products");
        var foreign = survey.foreignSnapshots();
        found.refuseIf(
                !survey.crossesProducts() && !archives && !foreign.isEmpty(),
                "transfer.snapshots.foreign",
                String.join(", ", foreign));
        found.refuseIf(
                archives && survey.options().kind() == Kind.INCREMENTAL,
                "transfer.incremental.archive");
        if (archives || !survey.volumes().isEmpty()) {
            found.cautions()
                    .add(Remark.neutral("transfer.archive", survey.options().folder().toString()));
        }
    }

    private void checkOriginal() {
        var member = instance.location();
        found.refuseIf(
                source.member(member).filter(MemberImage::isSilent).isPresent(),
                "copies.silent",
                member);
        found.refuseIf(
                !instance.isRunning() && !survey.original().isStopped(),
                "copies.state",
                survey.originalTitle());
    }

    private void checkMove() {
        var title = survey.originalTitle();

        if (survey.mode() != Mode.ARCHIVE && survey.serversLoseMetadata()) {
            found.warn(
                    RsyncLosses.unexplained(Affected.Type.INSTANCE.named(title)),
                    Remark.caution("transfer.move.rsync"));
        }
        found.refuseIf(
                Flags.isOn(instance.setting("security.protection.delete")),
                "transfer.move.protected",
                title,
                "security.protection.delete");
        found.refuseIf(instance.stateful(), "transfer.move.stateful", title);
        if (survey.restarts()) {
            found.refuseIf(instance.ephemeral(), "copies.ephemeral", title);
            found.refuseIf(
                    Flags.isOn(instance.setting("security.protection.start")),
                    "transfer.move.protected",
                    title,
                    "security.protection.start");
            found.warn(
                    Effect.restarts(Affected.Type.INSTANCE.named(title)),
                    Remark.caution("copies.stops", title));
            found.cautions()
                    .addAll(ShutdownLimit.remarks(List.of(ShutdownLimit.forDiskWork(instance))));
        }
        found.losses()
                .add(
                        Phrase.of(
                                survey.deletes()
                                        ? "transfer.move.consent"
                                        : "transfer.keep.consent",
                                title));
        found.warnOfAny(survey.original().backups(), "copies.backups");
        var moves =
                Effect.of(
                        Effect.Kind.NOTE,
                        Affected.Type.INSTANCE.named(title),
                        "transfer.effect.moves");
        found.effects().add(survey.deletes() ? moves.destroying(deletedData()) : moves);
        if (survey.deletes()) {
            found.deletes(Affected.Type.BACKUP, title, survey.original().backups());
        }
        checkVolumes();
    }

    private List<DataIdentity> deletedData() {
        var data = new ArrayList<>(List.of(DataIdentity.of(instance)));
        survey.deletedVolumes()
                .forEach(deleted -> data.add(DataIdentity.of(deleted.pool(), deleted.volume())));
        return data;
    }

    private void checkVolumes() {
        for (var volume : survey.source().volumes()) {
            var others = volume.otherUsers(instance);
            if (!others.isEmpty()) {
                found.cautions()
                        .add(
                                Remark.caution(
                                        "transfer.volume.shared",
                                        volume.title(),
                                        String.join(", ", others)));
            } else if (survey.deletedVolumes().contains(volume)) {

                found.cautions().add(Remark.neutral("transfer.volume.moves", volume.title()));
                found.losses().add(Phrase.of("transfer.volume.consent", volume.title()));
                warnOfBackups(volume.title());
            } else {
                found.cautions().add(Remark.neutral("transfer.volume.kept", volume.title()));
            }
        }
    }

    private void warnOfBackups(String volume) {
        var names = survey.source().volumeBackups().get(volume);
        if (names == null) {
            found.cautions().add(Remark.caution("transfer.volume.backups.unread", volume));
        } else if (!names.isEmpty()) {
            found.deletes(Affected.Type.BACKUP, volume, names);
            found.cautions()
                    .add(
                            Remark.caution(
                                    "transfer.volume.backups", volume, String.join(", ", names)));
        }
    }

    private void checkCopy() {
        survey.copying().moment().ifPresent(this::checkMoment);
        if (survey.mode() != Mode.ARCHIVE) {
            checkDirectCopy();
        } else if (survey.exportLosesAcls()) {
            found.cautions().add(Remark.caution("transfer.copy.shifted"));
            found.losses().add(Phrase.of("transfer.copy.metadata.consent"));
        }
        for (var volume : survey.volumes()) {
            found.cautions()
                    .add(Remark.neutral("transfer.volume.copied", volume.original().title()));
        }
        if (survey.holdsCopy()) {
            found.cautions().add(Remark.neutral("transfer.copy.held", survey.copyTitle()));
        }
        found.warnOfAny(
                DeviceFilters.names(instance.expandedDevices(), DeviceFilters::isExclusive),
                "transfer.copy.exclusive");
    }

    private void checkMoment(SourceMoment moment) {
        if (!survey.source().rules().blocksExports()) {
            found.obstacles().addAll(moment.obstacles());
        }
        found.effects().addAll(moment.interruptions());
    }

    private void checkDirectCopy() {
        found.refuseIf(!survey.volumes().isEmpty(), "transfer.copy.volumes");
        if (instance.isRunning()) {
            found.cautions().add(Remark.neutral("transfer.copy.running", survey.originalTitle()));
        }
        // Servers may fall back to rsync for the changes, whatever the pools are.
        boolean mayUseRsync =
                survey.overwritten().isPresent()
                        && !instance.isVirtualMachine()
                        && Capabilities.of(survey.source().server())
                                .instances()
                                .migratesWithRsync();
        if (survey.serversLoseMetadata() || mayUseRsync) {
            found.cautions().add(Remark.caution("transfer.move.rsync"));
        }
        if (survey.serversLoseMetadata() && survey.swaps()) {
            found.losses().add(Phrase.of("transfer.copy.metadata.consent"));
        }
    }

    /// Checks the arrival as that of a new instance, on a target without the earlier copy.
    private void checkTarget() {
        boolean isNew = survey.overwritten().isEmpty();
        boolean needsFreeName = survey.earlier().isEmpty() && survey.replaced().isEmpty();
        var image =
                target.image()
                        .withInstances(
                                target.image().instances().stream()
                                        .filter(one ->
                                                needsFreeName
                                                        || !InstanceKey.of(one)
                                                                .equals(survey.options().copy()))
                                        .toList());
        Stream.of(
                        Part.SERVER,
                        Part.INSTANCES,
                        Part.PROJECTS,
                        Part.PROFILES,
                        Part.POOLS,
                        Part.NETWORKS)
                .forEach(part -> requireRead(target.name(), image, part));
        image.member(survey.place().member())
                .flatMap(Doubt::about)
                .filter(Doubt.JustSilent.class::isInstance)
                .ifPresent(doubt -> refuseFor(target.name(), doubt));
        var replaced =
                survey.former().stream()
                        .flatMap(former -> former.volumes().stream())
                        .map(VolumeReading::entity)
                        .toList();
        var check = target.check(image, replaced);
        survey.volumes().forEach(volume -> volume.check(source, check).forEach(found::add));
        long bytes = isNew ? survey.source().bytes() : 0;
        if (survey.mode() == Mode.ARCHIVE) {
            checkImport(check, bytes);
        } else {
            check.add(instance, survey.place(), survey.rewrite(), bytes).forEach(found::add);
        }
        if (!isNew || survey.source().bytes() == 0 || !survey.volumes().isEmpty()) {
            found.cautions().add(Remark.neutral("transfer.room.unknown"));
        }
    }

    private void checkImport(TargetCheck check, long bytes) {
        int snapshots = survey.original().snapshots().size();
        var content =
                new ImportLimits.Content(
                        bytes, bytes * (snapshots + 1), snapshots, instance.stateful());
        check.importCaution(instance, survey.place()).ifPresent(found.cautions()::add);
        check.add(instance, survey.place(), survey.rewrite(), bytes, content).forEach(found::add);
        switch (survey.upload()) {
            case DIRECT -> {}
            case CERTIFICATE ->
                    found.add(Remark.neutral("restore.note.certificate", survey.copyTitle()));
            case MOVE -> found.add(Remark.caution("transfer.relayed", survey.place().member()));
        }
    }

    /// Warns of the keys that only snapshots have, and that the target lacks.
    private void checkSnapshots() {
        var config = new HashMap<String, String>();
        survey.original().snapshots().forEach(snapshot -> config.putAll(snapshot.config()));
        config.keySet().removeAll(instance.config().keySet());
        found.warnOfAny(
                survey.translation().keys().dropped("instance", config), "transfer.snapshots.keys");
    }

    private void requireRead(String name, ClusterImage cluster, Part part) {
        Doubt.about(cluster, part).ifPresent(doubt -> refuseFor(name, doubt));
    }

    private void refuseFor(String cluster, Doubt doubt) {
        found.obstacles().add(Remark.danger("transfer.unread", cluster, DoubtTexts.of(doubt)));
    }

    private void checkDisks() {
        var dependent = DeviceFilters.names(instance.expandedDevices(), DeviceFilters::isDependent);
        found.refuseIf(!dependent.isEmpty(), "copies.dependent", String.join(", ", dependent));
        var attached =
                DeviceFilters.names(
                        instance.expandedDevices(),
                        disk ->
                                DeviceFilters.isAttachedDisk(disk)
                                        && (survey.source().volumes().isEmpty()
                                                || !DeviceFilters.isVolume(disk)));
        found.warnOfAny(attached, "transfer.disks");
        if (survey.moves() && !attached.isEmpty()) {
            found.losses().add(Phrase.of("transfer.disks.consent", String.join(", ", attached)));
        }
    }
}
