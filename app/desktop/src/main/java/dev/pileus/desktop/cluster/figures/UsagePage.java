package dev.pileus.desktop.cluster.figures;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.DiskTraffic;
import dev.pileus.model.cluster.figures.UsageSample;
import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.usage.PrometheusSetting;
import dev.pileus.model.history.usage.UsageHistory;
import dev.pileus.model.history.usage.UsageMark;
import dev.pileus.model.history.usage.UsageRange;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The usage of an instance or member over time. It shows the console's own readings for as long as
/// it has no answer from a Prometheus.
final class UsagePage {
    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

    /// The widths in pixels of the ranges, and of a page that has them beside its title.
    private static final double RANGES = 270;

    private static final double WIDE = 640;

    private final ClusterContext context;
    private final UsageSources sources;
    private final Subject subject;
    private final Messages messages;
    private final Lifetime shown;
    private final UsageCharts charts;
    private final Label source = Widgets.label("", "quiet-text");
    private final Label trouble = Widgets.paragraph("", "verdict");
    private final Label note = Widgets.uncut("", "quiet-text");
    private final HBox ranges = new HBox(20);
    private List<UsageSample> polled = List.of();
    private List<UsageMark> marks = List.of();
    private Optional<UsageHistory> answer = Optional.empty();
    private Lifetime query = new Lifetime();

    /// When Prometheus is asked next; never while a query is under way.
    private Instant due = Instant.MAX;

    UsagePage(
            ClusterContext context,
            UsageSources sources,
            Subject subject,
            Messages messages,
            Lifetime shown) {
        this.context = context;
        this.sources = sources;
        this.subject = subject;
        this.messages = messages;
        this.shown = shown;
        charts = new UsageCharts(subject, false, messages);
    }

    Node open() {
        source.setId("usage-source");
        ToneStyle.paint(trouble, Tone.CAUTION);
        for (var range : UsageRange.values()) {
            var code = EntryTexts.code(range);
            var tab =
                    Widgets.button(
                            "usage-" + code,
                            messages.text("figures.range." + code),
                            () -> sources.range.set(range));
            tab.getStyleClass().setAll("view-tab");
            shown.follow(sources.range, now -> tab.pseudoClassStateChanged(CHOSEN, now == range));
            ranges.getChildren().add(tab);
        }
        var title =
                new FlowPane(
                        16,
                        0,
                        Widgets.label(
                                messages.text("figures.title", subject.name()), "inspector-title"),
                        source,
                        Widgets.link(
                                "usage-setup",
                                messages.text("figures.prometheus.setUp"),
                                sources::setUp));
        var head = new FlowPane(title, ranges);
        head.setMinWidth(0);
        title.prefWrapLengthProperty()
                .bind(
                        head.widthProperty()
                                .map(Number::doubleValue)
                                .map(width -> width < WIDE ? width : width - RANGES - 2));
        ranges.setPrefWidth(RANGES);
        follow();
        VBox.setVgrow(charts.node(), Priority.ALWAYS);
        var page = DetailPage.of(head, trouble, charts.node(), note);
        page.setFitToHeight(true);
        return page;
    }

    private void follow() {
        var traffic =
                new LatestTask<ClusterImage, List<UsageSample>>(
                        context.tasks(),
                        "read traffic",
                        shown,
                        DiskTraffic.of(subject, context.server(), sources.time)::poll,
                        samples -> polled = samples,
                        context::report);
        sources.load();
        shown.follow(sources.prometheus, _ -> restart());
        shown.follow(sources.range, _ -> restart());
        sources.followMarks(
                subject,
                shown,
                found -> {
                    marks = found;
                    draw();
                });
        sources.followReadings(
                subject,
                shown,
                image -> {
                    if (!sources.time.instant().isBefore(due)) {
                        sources.prometheus.get().ifPresent(this::ask);
                    }
                    if (answer.isEmpty()) {
                        traffic.take(image);
                        draw();
                    }
                });
    }

    private void restart() {
        query.close();
        answer = Optional.empty();
        Widgets.show(trouble, false);
        Widgets.show(ranges, sources.prometheus.get().isPresent());
        sources.prometheus.get().ifPresent(this::ask);
        draw();
    }

    private void ask(PrometheusSetting setting) {
        var image = context.image();
        var range = sources.range.get();
        var now = sources.time.instant();
        due = Instant.MAX;
        query.close();
        query = shown.child();
        context.tasks()
                .start(
                        "ask Prometheus",
                        query,
                        () ->
                                sources.client(setting.address())
                                        .usage(image, setting.job(), subject, range, now),
                        history -> answered(Optional.of(history), range),
                        failure -> {
                            trouble.setText(
                                    messages.text(
                                            "figures.prometheus.failed",
                                            setting.address(),
                                            ErrorTexts.plain(failure)));
                            answered(Optional.empty(), UsageRange.HOUR);
                        });
    }

    private void answered(Optional<UsageHistory> history, UsageRange range) {
        answer = history;
        due = sources.time.instant().plus(range.refresh());
        Widgets.show(trouble, history.isEmpty());
        draw();
    }

    private void draw() {
        var image = context.image();
        answer.ifPresentOrElse(
                history -> charts.show(history, image, marks),
                () -> charts.showRecent(sources.recent(subject), polled, image, marks));
        var origin = answer.isPresent() ? "prometheus" : "console";
        boolean asking = ranges.isVisible() && answer.isEmpty() && !trouble.isVisible();
        source.setText(messages.text("figures.source." + (asking ? "asking" : origin)));
        var kind = subject instanceof Entity.Member ? "member." : "instance.";
        note.setText(messages.text("figures.note." + kind + origin));
    }
}
