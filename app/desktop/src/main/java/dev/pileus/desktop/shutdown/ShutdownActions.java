package dev.pileus.desktop.shutdown;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.map.MapView;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.shutdown.ShutdownNote;
import dev.pileus.model.shutdown.ShutdownRequest;
import dev.pileus.model.shutdown.StartupRequest;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Offers the shutdown and the startup of the open cluster. FX thread only.
public record ShutdownActions(ClusterContext context) {
    static final String START = "cluster.startup";

    /// Registers the actions, and adds the banner to the map, which must not be open yet.
    public void offer(MapView map) {
        context.offer(
                Action.of(
                                "cluster.shutdown",
                                Phrase.of("shutdown.down.action"),
                                MaterialDesignP.POWER,
                                subject ->
                                        subject instanceof Entity.Console
                                                && context.image().cluster().enabled(),
                                _ -> shutDown())
                        .needs(Right.ADMINISTER));
        context.offer(
                Action.of(
                                START,
                                Phrase.of("shutdown.up.action"),
                                MaterialDesignP.PLAY,
                                subject ->
                                        subject instanceof Entity.Console
                                                && WorkRecords.shutdownIn(context.image())
                                                        .isPresent(),
                                _ -> start())
                        .needs(Right.ADMINISTER));
        map.showAbove(new ShutdownBanner(context));
        context.lifetime().follow(context.cluster().image().map(Seen::in), this::note);
    }

    /// What an image says of a shutdown, so that only a change of that reaches the file.
    private record Seen(boolean current, Optional<ShutdownRecord> shutdown) {
        static Seen in(ClusterImage image) {
            return new Seen(
                    image.isCurrent(UnreadPart.Part.PROFILES), WorkRecords.shutdownIn(image));
        }
    }

    /// Lets this console explain the outage of a cluster that another one shuts down.
    private void note(Seen seen) {
        if (seen.current()) {
            var directory = context.plans().sources().book().directory();
            context.start(
                    "note a shutdown",
                    () ->
                            ShutdownNote.in(directory, context.connection().lastCluster())
                                    .keep(seen.shutdown()),
                    context::report);
        }
    }

    private void shutDown() {
        context.plans()
                .propose(
                        Proposal.of(
                                List.of(
                                        new Proposal.Variant(
                                                Phrase.of("shutdown.variant.clean"),
                                                new ShutdownRequest(false)),
                                        new Proposal.Variant(
                                                Phrase.of("shutdown.variant.force"),
                                                new ShutdownRequest(true)))));
    }

    private void start() {
        var variants = new ArrayList<Proposal.Variant>();
        variants.add(
                new Proposal.Variant(Phrase.of("shutdown.variant.wait"), StartupRequest.USUAL));
        if (context.image().members().stream().anyMatch(member -> !member.answers())) {
            variants.add(
                    new Proposal.Variant(Phrase.of("shutdown.variant.now"), new StartupRequest(0)));
        }
        context.plans().propose(Proposal.of(variants));
    }
}
