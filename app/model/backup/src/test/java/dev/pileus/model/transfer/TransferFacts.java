package dev.pileus.model.transfer;

import dev.pileus.api.Json;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.restore.ConfigRewrite;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Supplies what a transfer would read from two clusters. The target cannot be opened.
public final class TransferFacts {
    private TransferFacts() {}

    public static PlanFacts of(TransferRequest request, ClusterImage source, ClusterImage target) {
        var original = source.instance(request.instance()).orElseThrow();
        var survey =
                new TransferSurvey(
                        SampleTransfer.source("btrfs", Map.of()),
                        SampleTransfer.reading(original),
                        target(target),
                        Optional.empty(),
                        ConfigRewrite.NONE,
                        NetworkRules.NONE,
                        MemberUpload.DIRECT,
                        request.options(),
                        CopyFacts.NONE);
        return PlanFacts.of(source, "").with(request, survey);
    }

    public static PlanFacts of(
            VolumeTransferRequest request, ClusterImage source, ClusterImage target) {
        var wanted = request.volume();
        var fields =
                Map.of(
                        "name",
                        wanted.name(),
                        "project",
                        wanted.project(),
                        "location",
                        wanted.location(),
                        "content_type",
                        "filesystem");
        var volume = Json.mapper().convertValue(fields, StorageVolume.class);
        var copy =
                new VolumeCopy(
                        new VolumeReading(wanted.pool(), volume, List.of()), request.place());
        return PlanFacts.of(source, "")
                .with(
                        request,
                        new VolumeTransferRequest.Sending(
                                "a", copy, target(target), request.folder()));
    }

    private static TransferTarget target(ClusterImage image) {
        return new TransferTarget(
                "b",
                ConnectionMark.NONE,
                image,
                Set.of(),
                Map.of(),
                () -> {
                    throw new FailedException(Phrase.of("transfer.unopened", "b", ""));
                });
    }
}
