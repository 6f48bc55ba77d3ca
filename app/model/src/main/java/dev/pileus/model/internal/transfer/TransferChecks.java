package dev.pileus.model.internal.transfer;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.model.internal.backup.restore.ImportLimits;
import dev.pileus.model.internal.backup.restore.TargetCheck;
import dev.pileus.model.internal.effect.Affected;
import dev.pileus.model.internal.effect.Effect;
import dev.pileus.model.internal.instances.copies.DeviceFilters;
import dev.pileus.model.internal.maintenance.RsyncLosses;
import dev.pileus.model.internal.references.PlacementKeys;
import dev.pileus.model.internal.server.InternalCapabilities;
import dev.pileus.model.internal.state.ShutdownLimit;
import dev.pileus.model.internal.transfer.TransferOptions.Kind;
import dev.pileus.model.internal.transfer.TransferOptions.Mode;
import dev.pileus.model.plan.Doubt;
import dev.pileus.model.status.DoubtTexts;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.UnreadPart.Part;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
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
    private final List<Remark> obstacles = new ArrayList<>();
    private final List<Remark> cautions = new ArrayList<>();
    private final List<Phrase> losses = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();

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
        survey.earlier().ifPresent(this::checkRefresh);
        survey.replaced().ifPresent(this::checkReplacement);
        checkDisks();
        requireRead(survey.source().name(), source, Part.PROFILES);
        requireRead(survey.source().name(), source, Part.NETWORKS);
        cautions.addAll(Surroundings.of(survey, source.definitions()));
        checkSnapshots();
        checkTarget();
        obstacles.addAll(UnavailableResources.of(survey, source));
        effects.addAll(
                PlacementKeys.effects(
                        instance, survey.options().copy(), List.of(), target.image()));
        return new TransferPlan(
                survey,
                obstacles.stream().distinct().toList(),
                cautions.stream().distinct().toList(),
                losses,
                List.copyOf(effects));
    }

    private void checkConnections() {
        boolean archives = survey.mode() == Mode.ARCHIVE;
        obstacles.addAll(target.refusals(source));
        refuseIf(
                archives && survey.source().rules().blocksExports(),
                "transfer.rule.export",
                survey.originalTitle());
        refuseIf(
                survey.mode() == Mode.PULL && survey.targetRules().blocksPull(),
                "transfer.rule.pull",
                target.name());
        refuseIf(survey.crossesProducts() && !archives, "transfer.products");
        var foreign = survey.foreignSnapshots();
        refuseIf(
                !survey.crossesProducts() && !archives && !foreign.isEmpty(),
                "transfer.snapshots.foreign",
                String.join(", ", foreign));
        refuseIf(archives && survey.options().kind() == Kind.REFRESH, "transfer.refresh.archive");
        if (archives || !survey.volumes().isEmpty()) {
            cautions.add(Remark.neutral("transfer.archive", survey.options().folder().toString()));
        }
    }

    private void checkOriginal() {
        var member = instance.location();
        refuseIf(
                source.member(member).filter(MemberImage::isSilent).isPresent(),
                "copies.silent",
                member);
        refuseIf(
                !instance.isRunning() && !survey.original().isStopped(),
                "copies.state",
                survey.originalTitle());
    }

    private void checkMove() {
        var title = survey.originalTitle();

        if (survey.mode() != Mode.ARCHIVE && survey.serversLoseMetadata()) {
            warn(
                    RsyncLosses.of(Affected.Type.INSTANCE.named(title)),
                    Remark.caution("transfer.move.rsync"));
        }
        refuseIf(
                Flags.isOn(instance.setting("security.protection.delete")),
                "transfer.move.protected",
                title,
                "security.protection.delete");
        refuseIf(instance.stateful(), "transfer.move.stateful", title);
        if (survey.restarts()) {
            refuseIf(instance.ephemeral(), "copies.ephemeral", title);
            refuseIf(
                    Flags.isOn(instance.setting("security.protection.start")),
                    "transfer.move.protected",
                    title,
                    "security.protection.start");
            warn(
                    Effect.restarts(Affected.Type.INSTANCE.named(title)),
                    Remark.caution("copies.stops", title));
            cautions.addAll(ShutdownLimit.remarks(List.of(ShutdownLimit.forDiskWork(instance))));
        }
        losses.add(
                Phrase.of(
                        survey.deletes() ? "transfer.move.consent" : "transfer.keep.consent",
                        title));
        warnOfAny(survey.original().backups(), "copies.backups");
        effects.add(
                Effect.of(
                        Effect.Kind.NOTE,
                        Affected.Type.INSTANCE.named(title),
                        "transfer.effect.moves"));
        if (survey.deletes()) {
            deletes(Affected.Type.BACKUP, title, survey.original().backups());
        }
        checkVolumes();
    }

    private void checkVolumes() {
        for (var volume : survey.source().volumes()) {
            var others = volume.otherUsers(instance);
            if (!others.isEmpty()) {
                cautions.add(
                        Remark.caution(
                                "transfer.volume.shared",
                                volume.title(),
                                String.join(", ", others)));
            } else if (survey.deletedVolumes().contains(volume)) {

                cautions.add(Remark.neutral("transfer.volume.moves", volume.title()));
                losses.add(Phrase.of("transfer.volume.consent", volume.title()));
                warnOfBackups(volume.title());
            } else {
                cautions.add(Remark.neutral("transfer.volume.kept", volume.title()));
            }
        }
    }

    private void warnOfBackups(String volume) {
        var names = survey.source().volumeBackups().get(volume);
        if (names == null) {
            cautions.add(Remark.caution("transfer.volume.backups.unread", volume));
        } else if (!names.isEmpty()) {
            deletes(Affected.Type.BACKUP, volume, names);
            cautions.add(
                    Remark.caution("transfer.volume.backups", volume, String.join(", ", names)));
        }
    }

    private void checkCopy() {
        if (instance.isRunning()) {
            cautions.add(Remark.caution("transfer.copy.running", survey.originalTitle()));
        }
        if (Flags.isOn(instance.setting("boot.autostart"))) {
            cautions.add(Remark.caution("transfer.copy.autostart"));
        }
        warnOfAny(
                DeviceFilters.names(instance.expandedDevices(), DeviceFilters::isExclusive),
                "transfer.copy.exclusive");
    }

    private void checkRefresh(InstanceReading earlier) {
        var title = survey.copyTitle();
        var copy = earlier.instance();
        boolean isCopy = CopyMarker.isCopyOf(instance, copy);
        if (!isCopy && !survey.goesBack()) {
            obstacles.add(Remark.danger("transfer.refresh.foreign", title, survey.originalTitle()));
            return;
        }
        var wanted = survey.options().place();
        refuseIf(!earlier.isStopped(), "transfer.refresh.running", title);
        refuseIf(
                !List.of("", earlier.pool()).contains(wanted.pool())
                        || !List.of("", copy.location()).contains(wanted.member()),
                "transfer.refresh.place",
                title);
        var lowLevel =
                "restricted.%s.lowlevel"
                        .formatted(instance.isVirtualMachine() ? "virtual-machines" : "containers");
        refuseIf(
                new InternalCapabilities(target.image().server()).updatesOnRefresh()
                        && survey.targetRules().dropsVolatileKeys(lowLevel),
                "transfer.refresh.limits",
                lowLevel);
        var kind =
                isCopy && !CopyMarker.wasStarted(instance, copy)
                        ? Effect.Kind.DATA_CHANGED
                        : Effect.Kind.DATA_LOST;
        warn(
                Effect.of(kind, Affected.Type.INSTANCE.named(title), "effect.overwritten"),
                Remark.caution("transfer.refresh.overwrites", title));
        if (!isCopy) {
            askForOriginal(earlier);
            return;
        }
        var deleted = earlier.snapshotsMissingIn(survey.original());
        warnOfAny(deleted, "transfer.refresh.snapshots");
        deletes(Affected.Type.SNAPSHOT, title, deleted);
        if (CopyMarker.wasStarted(instance, copy)) {
            cautions.addFirst(Remark.danger("transfer.refresh.started", title));
            losses.add(Phrase.of("transfer.refresh.consent", title));
        } else {
            askForSnapshots(
                    earlier.snapshots().stream()
                            .filter(snapshot -> CopyMarker.wasTakenOfCopy(snapshot, instance, copy))
                            .map(InstanceSnapshot::name)
                            .filter(deleted::contains)
                            .sorted()
                            .toList());
        }
    }

    private void checkReplacement(ReplacedInstance replaced) {
        var title = survey.copyTitle();
        var there = replaced.planned();
        refuseIf(!there.isStopped(), "transfer.back.running", title);
        refuseIf(
                target.image().instance(replaced.aside()).isPresent(),
                "transfer.back.taken",
                replaced.asideTitle(),
                title);
        if (!survey.deletes()) {
            cautions.add(Remark.caution("transfer.back.kept", title, replaced.asideTitle()));
            return;
        }
        refuseIf(
                Flags.isOn(there.instance().setting("security.protection.delete")),
                "transfer.move.protected",
                title,
                "security.protection.delete");
        askForOriginal(there);
        deletes(Affected.Type.BACKUP, title, there.backups());
        if (!there.backups().isEmpty()) {
            cautions.add(
                    Remark.caution(
                            "transfer.back.backups", title, String.join(", ", there.backups())));
        }
    }

    /// Always asks before an instance gives way to its own copy: no record tells what it has
    /// written since it was copied.
    private void askForOriginal(InstanceReading there) {
        var title = survey.copyTitle();
        var dependent =
                DeviceFilters.names(there.instance().expandedDevices(), DeviceFilters::isDependent);
        refuseIf(!dependent.isEmpty(), "copies.dependent", String.join(", ", dependent));
        cautions.addFirst(Remark.danger("transfer.back.loses", title, survey.originalTitle()));
        losses.add(Phrase.of("transfer.back.consent", title));
        askForSnapshots(there.snapshotsMissingIn(survey.original()));
        effects.add(Effect.overwritten(Affected.Type.INSTANCE.named(title)));
        deletes(Affected.Type.SNAPSHOT, title, there.snapshotsMissingIn(survey.original()));
    }

    private void askForSnapshots(List<String> names) {
        if (!names.isEmpty()) {
            losses.add(
                    Phrase.of(
                            "transfer.snapshots.consent",
                            survey.copyTitle(),
                            String.join(", ", names)));
        }
    }

    /// Checks the arrival as that of a new instance, on a target without the earlier copy.
    private void checkTarget() {
        boolean isNew = survey.earlier().isEmpty();
        boolean needsFreeName = isNew && survey.replaced().isEmpty();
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
        var check = target.check(image);
        survey.volumes().forEach(volume -> volume.check(source, check).forEach(this::add));
        long bytes = isNew ? survey.source().bytes() : 0;
        if (survey.mode() == Mode.ARCHIVE) {
            checkImport(check, bytes);
        } else {
            check.add(instance, survey.place(), survey.rewrite(), bytes).forEach(this::add);
        }
        if (!isNew || survey.source().bytes() == 0 || !survey.volumes().isEmpty()) {
            cautions.add(Remark.neutral("transfer.room.unknown"));
        }
    }

    private void checkImport(TargetCheck check, long bytes) {
        int snapshots = survey.original().snapshots().size();
        var content =
                new ImportLimits.Content(
                        bytes, bytes * (snapshots + 1), snapshots, instance.stateful());
        check.importCaution(instance, survey.place()).ifPresent(cautions::add);
        check.add(instance, survey.place(), survey.rewrite(), bytes, content).forEach(this::add);
        switch (survey.upload()) {
            case DIRECT -> {}
            case CERTIFICATE -> add(Remark.neutral("restore.note.certificate", survey.copyTitle()));
            case MOVE -> add(Remark.caution("transfer.relayed", survey.place().member()));
        }
    }

    private void add(Remark remark) {
        (remark.tone() == Tone.DANGER ? obstacles : cautions).add(remark);
    }

    /// Warns of the keys that only snapshots have, and that the target lacks.
    private void checkSnapshots() {
        var config = new HashMap<String, String>();
        survey.original().snapshots().forEach(snapshot -> config.putAll(snapshot.config()));
        config.keySet().removeAll(instance.config().keySet());
        warnOfAny(
                survey.translation().keys().dropped("instance", config), "transfer.snapshots.keys");
    }

    private void requireRead(String name, ClusterImage cluster, Part part) {
        Doubt.about(cluster, part).ifPresent(doubt -> refuseFor(name, doubt));
    }

    private void refuseFor(String cluster, Doubt doubt) {
        obstacles.add(Remark.danger("transfer.unread", cluster, DoubtTexts.of(doubt)));
    }

    private void checkDisks() {
        var dependent = DeviceFilters.names(instance.expandedDevices(), DeviceFilters::isDependent);
        refuseIf(!dependent.isEmpty(), "copies.dependent", String.join(", ", dependent));
        var attached =
                DeviceFilters.names(
                        instance.expandedDevices(),
                        disk ->
                                DeviceFilters.isAttachedDisk(disk)
                                        && !(survey.moves() && DeviceFilters.isVolume(disk)));
        warnOfAny(attached, "transfer.disks");
        if (survey.moves() && !attached.isEmpty()) {
            losses.add(Phrase.of("transfer.disks.consent", String.join(", ", attached)));
        }
    }

    private void refuseIf(boolean applies, String key, Object... arguments) {
        if (applies) {
            obstacles.add(Remark.danger(key, arguments));
        }
    }

    private void deletes(Affected.Type type, String owner, List<String> names) {
        names.forEach(name -> effects.add(Effect.deleted(type.named(owner + "/" + name))));
    }

    private void warn(Effect effect, Remark caution) {
        cautions.add(caution);
        effects.add(effect.withGrounds(List.of(caution)));
    }

    private void warnOfAny(List<String> names, String key) {
        if (!names.isEmpty()) {
            cautions.add(Remark.caution(key, String.join(", ", names)));
        }
    }
}
