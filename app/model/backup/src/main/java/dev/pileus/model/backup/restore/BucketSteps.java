package dev.pileus.model.backup.restore;

import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;

/// Plans the imports of a restore's buckets.
///
/// @param mapping the complete one
/// @param planned the definitions that the target will have
record BucketSteps(
        RestoreFidelity fidelity,
        RestoreRequest request,
        RestoreMapping mapping,
        TargetSurvey survey,
        ClusterDefinitions planned,
        RestoreDraft draft) {
    void add(BackupItem item) {
        var target = target(item, request.newName().isEmpty() ? item.name() : request.newName());
        var object = ApiObject.of(item.kind(), target);
        var earlier =
                Optional.ofNullable(survey.earlier().get(object))
                        .filter(entry -> entry.archive().equals(item.sha256()));
        if (earlier.filter(RestoreJournal.Entry::done).isPresent()) {
            draft.count(object);
            fidelity.addRestored(item);
        } else if (earlier.isPresent()) {
            draft.omit(object.title(), Phrase.of("restore.bucket.unconfirmed"));
        } else if (!survey.image().capabilities().archives().exportsBuckets()) {
            draft.omit(object.title(), Phrase.of("restore.bucket.unsupported"));
        } else if (exists(target)) {
            draft.omit(object.title(), Phrase.of("restore.item.exists"));
        } else if (exists(target(item, item.name()))) {
            draft.omit(object.title(), Phrase.of("restore.bucket.keys", item.name()));
        } else {
            addImport(item, target, object);
        }
    }

    private void addImport(BackupItem item, ImportTarget target, ApiObject object) {
        var backup = fidelity.backup(item);
        var place = Phrase.verbatim(VolumeChange.place(target.pool(), target.member()));
        var task =
                new ArchiveTask(
                        backup,
                        item,
                        new ArchiveImport.OfBucket(backup.file(item), target),
                        List.of(),
                        List.of(),
                        survey.journal(),
                        List.of(object.stored().exists()),
                        List.of());
        draft.add(
                Phase.BUCKETS,
                new Step(
                        object.title(),
                        Phrase.of("restore.step.bucket"),
                        new Phrase.Joined(" · ", List.of(place, new Phrase.Bytes(item.bytes()))),
                        "",
                        task));
        draft.touch(target.creating(target.volume()));
        draft.count(object);
        fidelity.addRestored(item);
    }

    /// Puts a bucket that had no member on the first that is online, if its pool needs one.
    private ImportTarget target(BackupItem item, String name) {
        var image = survey.image();
        var pool = mapping.pools().getOrDefault(item.pool(), item.pool());
        var first = ImportPlan.members(image).stream().findFirst().orElse("");
        return new ImportTarget(
                planned.home(item.project(), ProjectFeatures.BUCKETS),
                name,
                pool,
                TargetCheck.isPerMember(image, planned, pool)
                        ? mapping.members().getOrDefault(item.member(), first)
                        : "");
    }

    private boolean exists(ImportTarget target) {
        return survey.image().definitions().pool(target.pool()).stream()
                .flatMap(pool -> pool.usedBy().stream())
                .anyMatch(url -> RestoreNames.isAt(url, BackupItem.Kind.BUCKET, target));
    }
}
