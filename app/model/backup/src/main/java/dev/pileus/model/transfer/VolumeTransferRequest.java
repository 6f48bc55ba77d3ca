package dev.pileus.model.transfer;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A request to copy one custom volume to another cluster.
///
/// @param place an empty pool or member is chosen automatically
/// @param folder holds the archive
@JsonTypeName("volume-transfer")
public record VolumeTransferRequest(
        Entity.Volume volume, OtherCluster target, ImportTarget place, Path folder)
        implements PlanRequest, Need<VolumeTransferRequest.Sending> {
    public VolumeTransferRequest {
        folder = folder.toAbsolutePath();
    }

    @Override
    public Entity subject() {
        return volume;
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(this);
    }

    /// Reads both clusters.
    ///
    /// @throws FailedException unless there is exactly one such volume
    @Override
    public Sending read(Sources sources, ClusterImage image) {
        var other = target.read(sources);
        var original = VolumeReading.read(sources.connection().api(), volume);
        var pool = place.pool().isEmpty() ? volume.pool() : place.pool();
        var copy = other.volumePlace(place.project(), place.name(), pool, place.member());
        return new Sending(
                ConnectionNames.obvious(sources.connection()),
                new VolumeCopy(original, copy),
                other,
                folder);
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        var sending = facts.get(this);
        return sending.volume().footprint(sending.target());
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }

    @Override
    public CrossClusterPlan draft(PlanFacts facts) {
        var sending = facts.get(this);
        var image = facts.image();
        var target = sending.target();
        var volume = sending.volume();
        var remarks = new ArrayList<>(target.refusals(image));
        remarks.addAll(volume.check(image, target.check(target.image())));
        if (!volume.original().volume().usedBy().isEmpty()) {
            remarks.add(Remark.caution("transfer.volume.used", volume.original().title()));
        }
        if (!sending.compares()) {
            remarks.add(Remark.caution("transfer.blind.project", target.name()));
        }
        remarks.add(Remark.neutral("transfer.archive", sending.folder().toString()));
        remarks.add(Remark.neutral("transfer.room.unknown"));
        return new Plan(
                sending,
                remarks.stream().filter(one -> one.tone() == Tone.DANGER).toList(),
                remarks.stream().filter(one -> one.tone() != Tone.DANGER).toList());
    }

    private record Plan(Sending sending, List<Remark> obstacles, List<Remark> cautions)
            implements CrossClusterPlan {
        @Override
        public TransferTarget target() {
            return sending.target();
        }

        @Override
        public List<String> identities() {
            return List.of(sending.volume().identity());
        }

        @Override
        public List<Phrase> statements() {
            return List.of();
        }

        @Override
        public String key() {
            return "transfer.copy.";
        }

        @Override
        public Phrase subtitle() {
            return Phrase.of("transfer.volume.subtitle");
        }

        @Override
        public List<Object> arguments() {
            return List.of(
                    sending.source() + ":" + sending.volume().original().title(), sending.title());
        }

        @Override
        public List<Step> steps() {
            var place = sending.volume().place();
            return List.of(
                    new Step(
                            sending.title(),
                            Phrase.of("transfer.step.send"),
                            Phrase.of(
                                    "transfer.step.send.effect",
                                    VolumeChange.place(place.pool(), place.member()),
                                    Mode.ARCHIVE.title()),
                            "",
                            sending));
        }
    }

    /// The step that sends the volume, with what was read for it.
    public record Sending(String source, VolumeCopy volume, TransferTarget target, Path folder)
            implements Task {
        String title() {
            return target.name() + ":" + volume.copyTitle();
        }

        boolean compares() {
            return !ProjectRules.of(target.image(), volume.place().project()).blocksExports();
        }

        @Override
        public void run(StepContext context) {
            try (var connection = target.openForChange()) {
                var there = connection.api();
                var now =
                        new VolumeCopy(
                                VolumeReading.read(context.server(), volume.original().entity()),
                                volume.place());
                var sent = now.send(new ArchiveCopy(there, folder), context);
                try {
                    var copy = now.verify(there);
                    if (compares()) {
                        new ContentCheck(
                                        now.original().title(),
                                        context,
                                        Exportable.of(now.original()),
                                        Optional.of(sent))
                                .requireEqual(there, copy);
                    }
                    context.readBack()
                            .found(
                                    ResultFinding.holds(
                                            Phrase.of("transfer.readback.volume", title())));
                } catch (FailedException failure) {
                    throw new FailedException(
                            Phrase.of("transfer.left.unverified", title()), failure.words());
                }
            }
        }
    }
}
