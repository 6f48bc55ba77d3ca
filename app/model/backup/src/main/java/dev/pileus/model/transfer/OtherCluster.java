package dev.pileus.model.transfer;

import dev.pileus.model.backup.restore.TargetCheck;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ClusterMarks;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.EnumSet;
import java.util.function.Function;

/// Names the cluster that receives a transfer.
///
/// @param connection the name of a saved connection, or anything else that `--connect` takes
/// @param certificate the fingerprint that the cluster must present
public record OtherCluster(String connection, String certificate) {
    private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(15);

    /// Asks a cluster for its fingerprint; blocks.
    ///
    /// @throws FailedException if it cannot be opened
    public static OtherCluster identify(String connection, Sources sources) {
        try (var opened = new OtherCluster(connection, "").open(sources)) {
            return new OtherCluster(
                    connection, opened.server().environment().certificateFingerprint());
        }
    }

    /// Connects and reads; blocks.
    ///
    /// @throws FailedException if the cluster cannot be opened, or is another one
    public TransferTarget read(Sources sources) {
        try (var opened = open(sources)) {
            var api = opened.api();
            var image =
                    FreshImage.read(
                            api, EnumSet.allOf(Part.class), MEMBER_TIMEOUT, sources.clock());
            if (!image.server().environment().certificateFingerprint().equals(certificate)) {
                throw new FailedException(Phrase.of("transfer.otherCluster", connection));
            }
            return new TransferTarget(
                    saved(sources).name(),
                    opened.mark(),
                    image,
                    TargetCheck.volumes(api, image),
                    TargetCheck.standaloneSpace(api, image),
                    () -> open(sources));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }

    private ClusterConnection open(Sources sources) {
        var saved = saved(sources);
        var opening = sources.connector().open(saved);
        if (!(opening instanceof Opening.Opened(var opened))) {
            throw unopened(saved.name(), texts -> texts.of(opening));
        }
        opened.mark(new ClusterMarks(sources.book(), sources.connector()).of(opened));
        return opened;
    }

    private SavedConnection saved(Sources sources) {
        var resolution = sources.connector().find(target(sources));
        if (resolution instanceof Resolution.Found found) {
            return found.connection();
        }
        throw unopened(connection, texts -> texts.of(resolution));
    }

    /// Prefers a saved name, which may hold any character.
    private Target target(Sources sources) {
        try {
            return sources.book().named(connection).isPresent()
                    ? new Target.Name(connection)
                    : Target.parse(connection);
        } catch (IllegalArgumentException unsaved) {
            return new Target.Name(connection);
        }
    }

    private static FailedException unopened(String name, Function<OpeningTexts, String> why) {
        return new FailedException(
                Phrase.of(
                        "transfer.unopened",
                        name,
                        new Phrase.Told(messages -> why.apply(new OpeningTexts(messages)))));
    }
}
