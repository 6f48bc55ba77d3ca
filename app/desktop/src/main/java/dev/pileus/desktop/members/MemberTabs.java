package dev.pileus.desktop.members;

import dev.pileus.api.MemberState;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.figures.HostSection;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.desktop.wizards.FactTable.Fact;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.forecast.status.InstanceReach;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Separator;
import javafx.scene.layout.VBox;

/// The inspector tabs of a member: its instances and its state.
public final class MemberTabs {
    private final ClusterContext context;

    public MemberTabs(ClusterContext context) {
        this.context = context;
    }

    /// Adds the tab that lists a member's instances, for the lifetime of the connection.
    public void addInstances(Inspector inspector) {
        inspector.add(
                new DetailTab(
                        "instances",
                        Phrase.of("members.tab.instances"),
                        Entity.Member.class::isInstance,
                        member -> (messages, shown) -> instances(member.name(), messages, shown)),
                context.lifetime());
    }

    /// Adds the tab with a member's software, hardware, uptime and load, for the lifetime of the
    /// connection.
    public void addState(Inspector inspector) {
        inspector.add(
                new DetailTab(
                        "state",
                        Phrase.of("members.tab.state"),
                        Entity.Member.class::isInstance,
                        member -> (messages, shown) -> state(member.name(), messages, shown)),
                context.lifetime());
    }

    private Node instances(String member, Messages messages, Lifetime shown) {
        var list = new VBox(2);
        shown.follow(
                context.cluster().image(),
                image -> list.getChildren().setAll(rows(member, image, messages)));
        return DetailPage.of(list);
    }

    private List<Node> rows(String member, ClusterImage image, Messages messages) {
        var rows = new ArrayList<Node>();
        for (var instance : image.instancesOn(member)) {
            boolean unknown = InstanceReach.isUnknown(instance, image);
            var dot = Widgets.dot(PlacedFindings.in(image).tone(instance, unknown));
            var link = new Hyperlink(InstanceKey.of(instance).title());
            link.setOnAction(_ ->
                    context.shell()
                            .selection()
                            .select(new Entity.Instance(instance.project(), instance.name())));
            var state = Widgets.label(messages.text(States.name(instance, unknown)), "quiet-text");
            var row = Widgets.row(8, dot, link, state);
            rows.add(row);
        }
        if (rows.isEmpty()) {
            rows.add(new Label(messages.text("plan.none", member)));
        }
        return rows;
    }

    /// Creates the state tab, which queries the member when it is opened.
    private Node state(String member, Messages messages, Lifetime shown) {
        var host = HostSection.of(context.cluster().hosts(), member, messages, shown);
        if (!context.image().tellsLoad()) {
            return DetailPage.of(host, FactTable.of(messages, memory(member)));
        }
        return DetailPage.of(
                host,
                new Separator(),
                DetailPage.list(
                        context.tasks(),
                        messages,
                        shown,
                        new SimpleStringProperty(member),
                        () -> List.of(context.server().members().state(member)),
                        state -> FactTable.of(messages, facts(member, state, messages)),
                        ""));
    }

    /// Returns the memory figure with its source and its doubt; nothing while it is unknown.
    private List<Fact> memory(String member) {
        return MemberMemory.of(context.image(), member).stream()
                .map(figure -> List.of(used(figure.used(), figure.total()), figure.explanation()))
                .map(lines -> new Fact("members.state.memory", new Phrase.Joined("\n", lines)))
                .toList();
    }

    private List<Fact> facts(String member, MemberState state, Messages messages) {
        var system = state.sysinfo();
        var facts = new ArrayList<Fact>();
        facts.add(
                new Fact(
                        "members.state.uptime",
                        Phrase.verbatim(
                                messages.moments().duration(Duration.ofSeconds(system.uptime())))));
        facts.add(
                new Fact(
                        "members.state.load",
                        Phrase.verbatim(
                                system.loadAverages().stream()
                                        .map("%.2f"::formatted)
                                        .collect(Collectors.joining("  ")))));
        facts.addAll(memory(member));
        if (system.totalSwap() > 0) {
            facts.add(
                    new Fact(
                            "members.state.swap",
                            used(system.totalSwap() - system.freeSwap(), system.totalSwap())));
        }
        facts.add(
                new Fact(
                        "members.state.processes",
                        Phrase.verbatim(messages.quantities().number(system.processes()))));
        state.storagePools()
                .forEach((pool, usage) ->
                        facts.add(
                                new Fact(
                                        Phrase.of("members.state.pool", pool),
                                        used(usage.space().used(), usage.space().total()),
                                        false)));
        return facts;
    }

    private static Phrase used(long used, long total) {
        return Phrase.of("members.state.used", new Phrase.Bytes(used), new Phrase.Bytes(total));
    }
}
