package dev.pileus.desktop.shutdown;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The banner on the map of a cluster that answers, but is shut down or not wholly started.
record ShutdownBanner(ClusterContext context) implements Content {
    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var headline = Widgets.uncut("", "verdict-title");
        var detail = Widgets.uncut("");
        var words = new VBox(4, headline, detail);
        Widgets.stretch(words);
        var start =
                Widgets.button(
                        "shutdown-start",
                        messages.text("shutdown.up.action"),
                        () -> context.shell().actions().run(ShutdownActions.START));
        start.setMinWidth(Region.USE_PREF_SIZE);
        var banner =
                Widgets.styled(Widgets.row(10, words, Widgets.styled(start, "accent")), "verdict");
        banner.setId("shutdown-banner");
        banner.setMinHeight(Region.USE_PREF_SIZE);
        VBox.setMargin(banner, new Insets(0, 0, 10, 0));
        ToneStyle.paint(banner, Tone.CAUTION);

        Runnable show =
                () -> {
                    var image = context.image();
                    var shutdown =
                            WorkRecords.shutdownIn(image)
                                    .filter(_ -> !context.cluster().outageShown().get());
                    boolean idle =
                            WorkRecords.in(image).stream()
                                    .noneMatch(job -> job.claim().kind().switchesCluster());
                    Widgets.show(banner, shutdown.isPresent());
                    Widgets.show(start, idle && image.isCurrent(UnreadPart.Part.PROFILES));
                    shutdown.ifPresent(one -> {
                        headline.setText(messages.text(one.headline()));
                        detail.setText(
                                messages.text(
                                        one.holds()
                                                ? Phrase.of(
                                                        "shutdown.noted", one.instances().size())
                                                : one.remainder()));
                    });
                };
        lifetime.follow(context.cluster().image(), _ -> show.run());
        lifetime.follow(context.cluster().outageShown(), _ -> show.run());
        return banner;
    }
}
