package dev.pileus.desktop.repair.outage;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.repair.outage.DiagnosisSession.State;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The banner on the map during an outage: the summary, and the recommended way out.
///
/// @param repairing whether a repair is running, which the advice to start members would ruin
/// @param take shows the plan of a way out
record OutageBanner(
        Shell shell,
        ShownCluster cluster,
        ObservableValue<State> state,
        ObservableValue<Boolean> repairing,
        Consumer<WayOut> take)
        implements Content {
    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var headline = Widgets.uncut("");
        headline.setId("outage-headline");
        var detail = Widgets.uncut("");
        var words = new VBox(4, headline, detail);
        Widgets.stretch(words);
        var others =
                Widgets.button(
                        "outage-others", "", () -> shell.actions().run(ClusterStatus.DIAGNOSE));
        var main =
                Widgets.styled(
                        Widgets.button(
                                "outage-main",
                                "",
                                () -> state.getValue().recommended().ifPresent(take)),
                        "accent");
        others.setMinWidth(Region.USE_PREF_SIZE);
        main.setMinWidth(Region.USE_PREF_SIZE);
        var banner = Widgets.styled(Widgets.row(10, words, others, main), "verdict");
        banner.setId("outage-banner");
        banner.setMinHeight(Region.USE_PREF_SIZE);
        VBox.setMargin(banner, new Insets(0, 0, 10, 0));
        lifetime.follow(cluster.outageShown(), shown -> Widgets.show(banner, shown));
        Runnable show =
                () -> {
                    var now = state.getValue();
                    boolean repairs = repairing.getValue();
                    var way = now.recommended().filter(_ -> !repairs);
                    var summary = summary(now);
                    ToneStyle.paint(banner, summary.tone());
                    headline.setText(
                            messages.text(
                                    repairs ? Phrase.of("outage.repairing") : summary.headline()));
                    detail.setText(
                            repairs
                                    ? messages.text("outage.repairing.detail")
                                    : detail(now, messages));
                    Widgets.show(others, !repairs);
                    main.setText(way.map(WayOut::title).map(messages::text).orElse(""));
                    Widgets.show(main, way.isPresent());
                    others.setText(
                            messages.text(
                                    way.isPresent()
                                            ? "outage.others"
                                            : isShutDown(now)
                                                    ? "outage.details"
                                                    : "outage.causes"));
                };
        lifetime.follow(state, _ -> show.run());
        lifetime.follow(repairing, _ -> show.run());
        return banner;
    }

    /// Returns the summary of the diagnosis or, until there is one, a known shutdown.
    private Remark summary(State now) {
        return shutdown(now)
                .filter(_ -> !now.hasResult())
                .map(known -> new Remark(Tone.NEUTRAL, known.headline(), now.summary().headline()))
                .orElseGet(now::summary);
    }

    /// Returns the shutdown that this computer has noted, or that the last image shows.
    private Optional<ShutdownRecord> shutdown(State now) {
        return now.diagnosis()
                .map(known -> known.evidence().shutdown())
                .orElseGet(() -> OwnWork.of(cluster.image().get()).shutdown());
    }

    private boolean isShutDown(State now) {
        return shutdown(now).isPresent() && summary(now).tone() == Tone.NEUTRAL;
    }

    /// Adds the connection's own error, unless a shutdown or the fault of a member explains it.
    private String detail(State now, Messages messages) {
        var detail = messages.text(summary(now).detail());
        boolean explained =
                shutdown(now).isPresent()
                        || now.diagnosis()
                                .filter(known ->
                                        known.complete()
                                                && !known.isOutOfReach()
                                                && !known.faulty().isEmpty())
                                .isPresent();
        if (explained || !(cluster.image().get().link() instanceof Link.Interrupted lost)) {
            return detail;
        }
        var name = shell.clusters().openName().orElse("");
        var why = ClusterStatus.whyUnread(name, lost.trouble(), cluster.image().get());
        return (messages.text(why) + " " + detail).strip();
    }
}
