package dev.pileus.desktop.figures;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.model.figures.DiskTraffic;
import dev.pileus.model.figures.MemberHosts;
import dev.pileus.model.figures.UsageSample;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.InstantSource;
import java.util.List;
import javafx.scene.Node;

/// Connects the instances' usage charts and the members' host details to the window.
public final class FigureTabs {
    private final ClusterContext context;
    private final InstantSource time;

    public FigureTabs(ClusterContext context, InstantSource time) {
        this.context = context;
        this.time = time;
    }

    /// Adds the instance usage tab to the inspector, and starts loading the host details of visible
    /// members, until the connection ends.
    public void addTo(Inspector inspector) {
        context.cluster()
                .hosts()
                .readFrom(
                        MemberHosts.of(context.server(), time),
                        context.tasks(),
                        context.lifetime());
        inspector.add(
                new DetailTab(
                        "usage",
                        Phrase.of("figures.tab.usage"),
                        Entity.Instance.class::isInstance,
                        instance ->
                                (messages, shown) ->
                                        usage(
                                                new InstanceKey(
                                                        instance.project(), instance.name()),
                                                messages,
                                                shown)),
                context.lifetime());
    }

    private Node usage(InstanceKey instance, Messages messages, Lifetime shown) {
        var page = new UsagePage(messages);
        var states = context.cluster().states();
        var traffic =
                new LatestTask<ClusterImage, List<UsageSample>>(
                        context.tasks(),
                        "read disk traffic",
                        shown,
                        DiskTraffic.of(instance, context.server(), time)::poll,
                        page::showDiskTraffic,
                        context::report);
        states.favour(instance, shown);
        shown.follow(
                states.image(),
                image -> {
                    boolean running = image.instance(instance).filter(Instance::isUp).isPresent();
                    page.show(states.usage().samples(instance), running, time.instant());
                    traffic.take(image);
                });
        return page.node();
    }
}
