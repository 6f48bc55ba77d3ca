package dev.pileus.model.internal.transfer;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.internal.transfer.TransferOptions.Mode;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/// A request to copy one custom volume to another cluster.
public final class VolumeTransferRequest implements Plannable {
    private final String source;
    private final Sending sending;

    private VolumeTransferRequest(String source, Sending sending) {
        this.source = source;
        this.sending = sending;
    }

    /// Reads the volume; blocks.
    ///
    /// @param name of the source cluster, as the user knows it
    /// @param options only their place and folder count
    /// @throws FailedException unless there is exactly one such volume
    public static VolumeTransferRequest read(
            String name,
            ClusterConnection source,
            Entity.Volume volume,
            TransferTarget target,
            TransferOptions options) {
        var original = VolumeReading.read(source.api(), volume);
        var wanted = options.place();
        var pool = wanted.pool().isEmpty() ? volume.pool() : wanted.pool();
        var place = target.volumePlace(wanted.project(), wanted.name(), pool, wanted.member());
        return new VolumeTransferRequest(
                name, new Sending(new VolumeCopy(original, place), target, options.folder()));
    }

    @Override
    public Entity subject() {
        return sending.volume().original().entity();
    }

    @Override
    public CrossClusterPlan plan(ClusterImage image, PlanningContext context) {
        return draft(image, context);
    }

    @Override
    public CrossClusterPlan draft(ClusterImage image, PlanningContext context) {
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
                source,
                sending,
                remarks.stream().filter(one -> one.tone() == Tone.DANGER).toList(),
                remarks.stream().filter(one -> one.tone() != Tone.DANGER).toList());
    }

    private record Plan(
            String source, Sending sending, List<Remark> obstacles, List<Remark> cautions)
            implements CrossClusterPlan {
        @Override
        public TransferTarget target() {
            return sending.target();
        }

        @Override
        public List<Phrase> losses() {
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
            return List.of(source + ":" + sending.volume().original().title(), sending.title());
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

    private record Sending(VolumeCopy volume, TransferTarget target, Path folder)
            implements StepPlan.Task {
        String title() {
            return target.name() + ":" + volume.copyTitle();
        }

        boolean compares() {
            return !ProjectRules.of(target.image(), volume.place().project()).blocksExports();
        }

        @Override
        public void run(ServerApi server) {
            run(server, _ -> {});
        }

        @Override
        public void run(ServerApi server, DoubleConsumer share) {
            try (var connection = target.openForChange()) {
                var there = connection.api();
                var now =
                        new VolumeCopy(
                                VolumeReading.read(server, volume.original().entity()),
                                volume.place());
                var sent = now.send(new ArchiveCopy(server, there, folder), share);
                try {
                    var copy = now.verify(there);
                    if (compares()) {
                        new ContentCheck(
                                        now.original().title(),
                                        server,
                                        Exportable.of(now.original()),
                                        Optional.of(sent))
                                .requireEqual(there, copy);
                    }
                } catch (FailedException failure) {
                    throw new FailedException(
                            Phrase.of("transfer.left.unverified", title()), failure.words());
                }
            }
        }
    }
}
