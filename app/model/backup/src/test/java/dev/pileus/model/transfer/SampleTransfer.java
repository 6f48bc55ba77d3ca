package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.restore.ConfigRewrite;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.nio.file.Path;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds the survey of a transfer of `web` from cluster `a` to `b`.
final class SampleTransfer {
    static final Guest WEB =
            Guest.running("web")
                    .with("volatile.uuid", "u1")
                    .device("root", "type=disk", "path=/", "pool=local");

    private SampleTransfer() {}

    static Scene cluster() {
        return Scene.of(Software.INCUS_NEWEST, "m1").pool("local", "btrfs");
    }

    static TransferSurvey survey(Kind kind, Guest original, Scene target) {
        return survey(kind, original, target, source("btrfs", Map.of()));
    }

    static TransferSource source(String driver, Map<String, String> project) {
        return new TransferSource(
                "a",
                cluster().image().server(),
                new ProjectRules(project),
                driver,
                0,
                List.of(),
                Map.of());
    }

    static TransferSurvey survey(Kind kind, Guest original, Scene target, TransferSource source) {
        return survey(kind, original, target, source, "");
    }

    static TransferSurvey survey(
            Kind kind, Guest original, Scene target, TransferSource source, String member) {
        var image = target.image();
        var options =
                new TransferOptions(
                        kind,
                        Mode.AUTO,
                        new ImportTarget("default", "web", "", member),
                        Path.of("unused"));
        var survey =
                new TransferSurvey(
                        source,
                        reading(original.instance()),
                        new TransferTarget(
                                "b",
                                ConnectionMark.NONE,
                                image,
                                Set.of(),
                                Map.of(),
                                () -> {
                                    throw new AssertionError("connected");
                                }),
                        image.instance(options.copy())
                                .filter(_ -> kind != Kind.COPY)
                                .map(SampleTransfer::reading),
                        ConfigRewrite.NONE,
                        NetworkRules.NONE,
                        MemberUpload.DIRECT,
                        options,
                        CopyFacts.NONE);
        var former =
                survey.earlier()
                        .filter(_ -> survey.swaps())
                        .map(earlier ->
                                new FormerCopy(
                                        earlier,
                                        List.of(),
                                        Map.of(),
                                        FormerCopy.knowledge(survey, earlier, List.of()),
                                        Map.of()));
        return survey.with(
                MemberUpload.DIRECT,
                new CopyFacts(Optional.empty(), former, InstantSource.system()));
    }

    static InstanceReading reading(Instance instance) {
        return new InstanceReading(instance, List.of(), List.of());
    }

    static String text(List<Remark> remarks) {
        var messages = new Messages(Language.ENGLISH, Clock.systemUTC());
        return remarks.stream()
                .map(one -> messages.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
