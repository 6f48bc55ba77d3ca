package dev.pileus.desktop.health;

import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.health.PlacedFindings.Placed;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// Shows each finding where it is. Adds the [PlacedFindings] to the live image, from which cards
/// and rows take them, and lists them in the inspector and on pages. FX thread only.
public final class FindingsInPlace {
    /// The most findings that are listed for one entity; Health has the others.
    private static final int LISTED = 3;

    private static final Set<CheckCode> OUTAGES =
            Set.of(CheckCode.MEMBER_OFFLINE, CheckCode.MEMBER_SILENT);

    private final ClusterContext context;
    private final HealthView view;
    private PlacedFindings published = PlacedFindings.NONE;

    public FindingsInPlace(ClusterContext context, HealthWiring health) {
        this.context = context;
        view = health.view();
    }

    /// Follows the health checks until the connection ends.
    public void offer(Inspector inspector, Consumer<Record> observations) {
        context.lifetime().follow(view.state(), state -> publish(state, observations));
        inspector.add(list(Severity.NOTE), context.lifetime());
        // A lasting warning would take the room of a page's terminal or editor.
        inspector.addToPage(list(Severity.ERROR), context.lifetime());
    }

    private void publish(HealthState state, Consumer<Record> observations) {
        var placed =
                state instanceof HealthState.Checked checked
                        ? PlacedFindings.of(checked.report())
                        : PlacedFindings.NONE;
        if (!placed.equals(published)) {
            published = placed;
            observations.accept(placed);
        }
    }

    private DetailTab list(Severity least) {
        return new DetailTab(
                DetailTab.FINDINGS,
                Phrase.of("health.view"),
                _ -> true,
                subject -> list(subject, least));
    }

    private Content list(Subject subject, Severity least) {
        return (messages, shown) -> {
            var box = new VBox(8);
            box.setId("findings");
            var rows = new HealthRows(box);
            shown.follow(
                    context.cluster()
                            .image()
                            .map(image -> listed(PlacedFindings.in(image).about(subject), least)),
                    findings -> show(findings, subject, rows, messages));
            return box;
        };
    }

    /// Leaves out a member's outage, for which the inspector has a box of its own.
    private static List<Placed> listed(List<Placed> findings, Severity least) {
        return findings.stream()
                .filter(placed -> placed.finding().severity().compareTo(least) >= 0)
                .filter(placed -> !OUTAGES.contains(placed.finding().code()))
                .toList();
    }

    private void show(List<Placed> findings, Subject subject, HealthRows rows, Messages messages) {
        findings.stream()
                .limit(LISTED)
                .forEach(placed -> rows.add(placed, () -> box(placed, subject, messages)));
        if (findings.size() > LISTED) {
            var more = messages.text("health.inspect.more", findings.size() - LISTED);
            rows.add(
                    more,
                    () ->
                            Widgets.link(
                                    "findings-more",
                                    more,
                                    () -> context.shell().views().show(View.Place.HEALTH)));
        }
        rows.commit();
    }

    private Node box(Placed placed, Subject subject, Messages messages) {
        var finding = placed.finding();
        var links = new FlowPane(12, 4);
        if (!(finding.remedy().step() instanceof Remedy.Step.Show(var entity)
                && entity.equals(subject))) {
            links.getChildren().addAll(view.links(finding, messages));
        }
        var box =
                new VBox(
                        Widgets.uncut(messages.text(finding.headline()), "verdict-title"),
                        Widgets.uncut(messages.text(placed.evidence()), "verdict-detail"),
                        Widgets.uncut(messages.text(finding.remedy().advice()), "verdict-detail"),
                        links);
        box.getStyleClass().addAll("verdict", "finding-" + finding.code());
        box.getStylesheets().add(Widgets.styleSheet("/css/health.css"));
        ToneStyle.paint(box, placed.tone());
        return box;
    }
}
