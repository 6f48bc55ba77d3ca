package dev.pileus.model.transfer;

import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.backup.restore.ArchiveImport;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.backup.restore.TargetCheck;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;

/// The copy of one custom volume to another cluster, by an archive.
record VolumeCopy(VolumeReading original, ImportTarget place) {
    Footprint footprint(TransferTarget target) {
        return Footprint.of(Right.BACKUPS, original.entity())
                .on(original.entity().location())
                .elsewhere(target.image(), place.creating(place.volume()));
    }

    String identity() {
        return original.title() + " " + original.volume().createdAt();
    }

    String copyTitle() {
        return place.pool() + "/" + place.name();
    }

    /// Returns the obstacles, which have the tone `DANGER`, and the cautions.
    List<Remark> check(ClusterImage source, TargetCheck target) {
        var found = new ArrayList<Remark>();
        var taken = Remark.danger("definitions.name.taken", place.name());
        for (var remark : target.addVolume(original.volume(), place, 0)) {
            found.add(
                    remark.equals(taken)
                            ? Remark.danger("transfer.volume.taken", copyTitle())
                            : remark);
        }
        target.namesakeCaution(place).ifPresent(found::add);
        if (ProjectRules.of(source, original.volume().project()).blocksExports()) {
            found.add(Remark.danger("transfer.rule.export", original.title()));
        }
        if (Exportable.of(original).isIso()
                && !source.capabilities().archives().exportsIsoVolumes()) {
            found.add(Remark.danger("transfer.volume.iso", original.title()));
        }
        if (original.mayLoseFiles(source.server())) {
            found.add(Remark.caution("transfer.volume.skipped", original.title()));
        }
        return found;
    }

    /// Returns the files that were sent; blocks.
    ExportTree send(ArchiveCopy archives, StepContext source) {
        return archives.run(
                Exportable.of(original),
                file -> ArchiveImport.ofVolume(new ArchiveSource.Local(file), place),
                source);
    }

    /// Reads the copy; blocks.
    ///
    /// @throws FailedException if it lacks a key or a snapshot
    Exportable verify(ServerApi target) {
        var arrived = VolumeReading.read(target, place.volume());
        requireWhole(arrived, original.snapshots());
        return Exportable.of(arrived);
    }

    /// Fails if a copy lacks a key of the original, or one of the given snapshots.
    void requireWhole(VolumeReading arrived, List<String> snapshots) {
        var missing =
                new VolumeReading(original.pool(), original.volume(), snapshots).missingIn(arrived);
        if (!missing.isEmpty()) {
            throw new FailedException(
                    Phrase.of("transfer.differs", copyTitle() + ": " + String.join(", ", missing)));
        }
    }
}
