package dev.pileus.model.transfer;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.archives.ArchiveUpload;
import dev.pileus.model.backup.restore.ArchiveImport;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The files that one run sends by archive, compares and deletes: those of the root disk, and of
/// the volumes that move with it. Methods block, and throw [FailedException] at a difference.
final class TransferData {
    private final TransferSurvey survey;
    private final ServerApi source;
    private final ServerApi target;
    private final ArchiveCopy archives;
    private final List<VolumeCopy> planned;
    private final List<VolumeCopy> begun = new ArrayList<>();
    private final List<SentVolume> volumes = new ArrayList<>();
    private Optional<ExportTree> archive = Optional.empty();

    /// The comparison of the root disk, once it and those of all volumes have passed.
    private Optional<ContentCheck> compared = Optional.empty();

    private record SentVolume(VolumeCopy copy, ContentCheck files, boolean isDeleted) {
        VolumeReading original() {
            return copy.original();
        }
    }

    TransferData(TransferSurvey survey, ServerApi source, ServerApi target) {
        this.survey = survey;
        this.source = source;
        this.target = target;
        archives = new ArchiveCopy(target, survey.options().folder());
        planned = survey.volumes();
    }

    void sendVolumes(StepContext context) {
        for (var one : planned) {
            // Reads it again, since it was in use until the instance stopped.
            var original = VolumeReading.read(source, one.original().entity());
            if (!original.volume().createdAt().equals(one.original().volume().createdAt())) {
                throw new FailedException(Phrase.of("transfer.changed", original.title()));
            }
            var volume = new VolumeCopy(original, one.place());
            ArchiveUpload.requireFreeName(target, volume.place().volume());
            begun.add(volume);
            var files = Optional.of(volume.send(archives, nextPart(context)));
            volumes.add(
                    new SentVolume(
                            volume,
                            new ContentCheck(
                                    original.title(), context, Exportable.of(original), files),
                            survey.deletedVolumes().contains(one.original())));
        }
    }

    void sendArchive(InstanceReading original, StepContext context) {
        archive =
                Optional.of(
                        archives.run(
                                Exportable.of(original),
                                file ->
                                        ArchiveImport.ofInstance(
                                                new ArchiveSource.Local(file),
                                                survey.place(),
                                                survey.rewrite(),
                                                original.instance()),
                                nextPart(context)));
    }

    private StepContext nextPart(StepContext context) {
        double parts = planned.size() + 1;
        return context.part(volumes.size() / parts, (volumes.size() + 1) / parts);
    }

    /// Checks the keys and snapshots of the volumes' copies.
    void verifyVolumes() {
        volumes.forEach(one -> one.copy().verify(target));
    }

    void compare(InstanceReading original, InstanceReading copy, StepContext context) {
        var root =
                new ContentCheck(survey.originalTitle(), context, Exportable.of(original), archive);
        root.requireEqual(target, Exportable.of(copy));
        volumes.forEach(one -> one.files().requireEqual(target, one.copy().verify(target)));
        compared = Optional.of(root);
    }

    /// Checks that all which will be deleted is still what was compared.
    void requireUnwritten() {
        compared.orElseThrow().requireUnwritten();
        deleted().forEach(one -> one.files().requireUnwritten());
        for (var one : deleted()) {
            var now = VolumeReading.read(source, one.original().entity());
            if (!now.isConfiguredAs(one.original())
                    || mayHaveUnannouncedBackups(now)
                    || !now.otherUsers(survey.instance()).isEmpty()) {
                throw new FailedException(Phrase.of("transfer.touched", now.title()));
            }
        }
    }

    /// Returns false if the plan has warned that it could not list the backups.
    private boolean mayHaveUnannouncedBackups(VolumeReading now) {
        var announced = survey.source().volumeBackups().get(now.title());
        return announced != null
                && now.storedBackups(source).filter(announced::containsAll).isEmpty();
    }

    void deleteVolumes() {
        for (var one : deleted()) {
            try {
                source.volumes().delete(one.original().pool(), one.original().volume());
            } catch (ClientException refused) {
                throw new FailedException(
                        Phrase.of("transfer.volume.undeleted", one.original().title()),
                        ErrorTexts.of(refused));
            }
        }
    }

    private List<SentVolume> deleted() {
        return volumes.stream().filter(SentVolume::isDeleted).toList();
    }

    /// Names the volumes that a failed run may have left on the target.
    List<Remark> leftOnTarget() {
        return begun.stream()
                .map(one ->
                        Remark.caution(
                                "transfer.left.volume",
                                survey.target().name() + ":" + one.copyTitle()))
                .toList();
    }
}
