package dev.pileus.desktop.cluster.figures;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.history.ClusterHistory;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.MemberHosts;
import dev.pileus.model.history.usage.UsageMark;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;

/// Connects the usage charts and the members' host details to the window.
public final class FigureTabs {
    private final ClusterContext context;
    private final UsageSources sources;

    /// Starts recording the members' usage, until the connection ends.
    ///
    /// @param configuration the console's configuration directory
    public FigureTabs(
            ClusterContext context,
            ClusterHistory history,
            Path configuration,
            InstantSource time) {
        this.context = context;
        sources = new UsageSources(context, history, configuration, time);
    }

    /// Adds the usage tab to the inspector, and starts loading the host details of visible members,
    /// until the connection ends.
    public void addTo(Inspector inspector) {
        context.cluster()
                .hosts()
                .readFrom(
                        MemberHosts.of(context.server(), sources.time),
                        context.tasks(),
                        context.lifetime());
        inspector.add(
                new DetailTab(
                        "usage",
                        Phrase.of("figures.tab.usage"),
                        one -> one instanceof Entity.Instance || one instanceof Entity.Member,
                        one ->
                                (messages, shown) ->
                                        new UsagePage(context, sources, one, messages, shown)
                                                .open()),
                context.lifetime());
    }

    /// Returns a row of charts with the console's own readings, for an overview.
    public Node summary(Subject subject, Messages messages, Lifetime shown) {
        var charts = new UsageCharts(subject, true, messages);
        var marks = new ArrayList<UsageMark>();
        Runnable draw =
                () -> charts.showRecent(sources.recent(subject), List.of(), context.image(), marks);
        sources.followMarks(
                subject,
                shown,
                found -> {
                    marks.clear();
                    marks.addAll(found);
                    draw.run();
                });
        sources.followReadings(subject, shown, _ -> draw.run());
        return charts.node();
    }
}
