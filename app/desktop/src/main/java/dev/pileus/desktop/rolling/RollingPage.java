package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.rolling.RollingNodes.Slot;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.StepsBar;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.rolling.report.RunSummary;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/// The view of the rolling maintenance: the run if there is one, and the version board.
final class RollingPage {
    /// The interval in seconds at which the saved run is reloaded while another console on this
    /// computer executes it.
    private static final int RELOAD_SECONDS = 3;

    private final RollingContext context;
    private final RollingSession session;
    private final RunDecisions decisions;
    private final Messages messages;
    private final StackPane root = new StackPane();
    private final Label title = Widgets.label("", "dialog-title");
    private final ToggleButton runTab;
    private final ToggleButton versionTab;
    private final HBox tabs;
    private final Slot steps = new Slot(0);
    private final Slot remarks = new Slot(8);
    private final Label introduction;
    private final RunPane runPane;
    private final VersionPane versions;
    private final RunButtons buttons;
    private boolean wantsVersions;
    private boolean showsVersions;
    private int seconds;

    RollingPage(
            RollingContext context, RollingSession session, Messages messages, Lifetime lifetime) {
        this.context = context;
        this.session = session;
        this.messages = messages;
        decisions = new RunDecisions(context, session);
        runPane = new RunPane(decisions, messages, lifetime);
        versions = new VersionPane(context, session, messages);
        buttons = new RunButtons(decisions, messages);
        introduction = Widgets.paragraph(messages.text("rolling.introduction"), "quiet-text");
        runTab = tab("run", "left-pill", false);
        versionTab = tab("versions", "right-pill", true);
        tabs = Widgets.row(0, runTab, versionTab);
        tabs.getStyleClass().add("segments");
        tabs.setMinWidth(Region.USE_PREF_SIZE);
        arrange();
        var clock = new Timeline(new KeyFrame(Duration.seconds(1), _ -> tick()));
        clock.setCycleCount(Animation.INDEFINITE);
        lifetime.atEnd(clock::stop);
        lifetime.follow(session.run, _ -> show());
        lifetime.follow(session.marker, _ -> show());
        lifetime.follow(context.image().map(_ -> progress()), _ -> show());
        lifetime.follow(session.problems, _ -> show());
        lifetime.follow(session.loaded, _ -> show());
        lifetime.follow(session.busy, _ -> show());
        lifetime.follow(context.image().map(_ -> context.hindrance()), _ -> show());
        lifetime.follow(
                root.parentProperty(),
                parent -> {
                    if (parent == null) {
                        clock.stop();
                        showsVersions = false;
                    } else {
                        clock.play();
                        session.load();
                        show();
                    }
                });
    }

    Node node() {
        return root;
    }

    private ToggleButton tab(String name, String pill, boolean board) {
        var tab = new ToggleButton(messages.text("rolling.tab." + name));
        tab.setId("rolling-tab-" + name);
        tab.getStyleClass().add(pill);
        tab.setOnAction(_ -> {
            wantsVersions = board;
            show();
        });
        return tab;
    }

    private void arrange() {
        var guide =
                Widgets.link(
                        "rolling-guide",
                        messages.text("shell.help.guide"),
                        () -> context.shell().showGuide("rolling.md"));
        title.setId("rolling-title");
        var rest = new Region();
        VBox.setVgrow(rest, Priority.SOMETIMES);
        VBox.setVgrow(runPane.node(), Priority.ALWAYS);
        VBox.setVgrow(versions, Priority.ALWAYS);
        rest.managedProperty()
                .bind(runPane.node().visibleProperty().or(versions.visibleProperty()).not());
        var card =
                new VBox(
                        Widgets.row(8, title, Widgets.gap(), tabs, guide),
                        steps,
                        introduction,
                        remarks,
                        runPane.node(),
                        versions,
                        rest,
                        buttons.node());
        card.getStyleClass().add("run-card");
        card.setMinSize(0, 0);
        root.getChildren().add(card);
        root.setAlignment(Pos.TOP_LEFT);
        root.setMinSize(0, 0);
        root.setId("rolling");
        root.getStyleClass().add("table-view-page");
        RollingNodes.styled(root);
    }

    private void tick() {
        var run = session.run.get().filter(one -> !one.hasEnded());
        if (run.isPresent()) {
            runPane.tick();
            if (!session.isDriving() && ++seconds % RELOAD_SECONDS == 0) {
                session.load();
            }
        }
    }

    private void show() {
        if (root.getParent() == null) {
            return;
        }
        var run = session.run.get();
        title.setText(
                messages.text(
                        run.map(one -> RunWords.title(one.request()))
                                .orElse(Phrase.of("rolling.name"))));
        boolean board = run.isEmpty() || wantsVersions;
        runTab.setSelected(!board);
        versionTab.setSelected(board);
        Widgets.show(tabs, run.isPresent());
        Widgets.show(introduction, run.isEmpty());
        Widgets.show(runPane.node(), !board);
        showSteps(run.map(RunSummary::new));
        showRemarks(run);
        run.ifPresent(runPane::show);
        showVersions(board && session.loaded.get() && context.hindrance().isEmpty());
        buttons.show(run);
    }

    private void showVersions(boolean wanted) {
        Widgets.show(versions, wanted);
        if (wanted && !showsVersions) {
            versions.ask();
        } else if (wanted) {
            versions.follow(session.run.get());
        }
        showsVersions = wanted;
    }

    private void showSteps(Optional<RunSummary> summary) {
        steps.show(
                summary.map(one -> List.of(one.stages(), one.currentStage())),
                () -> summary.map(this::bar).stream().toList());
    }

    private Node bar(RunSummary summary) {
        var bar = new StepsBar(summary.stages(), messages);
        bar.show(summary.currentStage());
        summary.stages().stream()
                .skip(summary.currentStage())
                .findFirst()
                .map(messages::text)
                .ifPresent(bar::setAccessibleText);
        return bar;
    }

    private Optional<Remark> progress() {
        var image = context.image().getValue();
        return OwnWork.of(image).run().map(run -> run.account(image.takenAt()));
    }

    /// Shows refused requests, the run of another console, and why no run can start.
    private void showRemarks(Optional<RunState> run) {
        var all = new ArrayList<>(session.problems.get());
        var marker = session.foreignMarker();
        marker.flatMap(_ -> progress()).ifPresent(all::add);
        marker.map(RunMarker::remark)
                .ifPresent(
                        held -> all.add(new Remark(Tone.NEUTRAL, held.headline(), held.detail())));
        if (run.map(RunState::hasEnded).orElse(true)) {
            context.hindrance().ifPresent(why -> all.add(new Remark(Tone.NEUTRAL, why)));
        }
        remarks.show(
                List.of(all, marker),
                () -> {
                    var nodes = new ArrayList<Node>();
                    nodes.addAll(RemarkBox.byTone(all, messages));
                    marker.ifPresent(other ->
                            nodes.add(
                                    Widgets.button(
                                            "rolling-release",
                                            messages.text("rolling.release"),
                                            () -> decisions.release(other))));
                    return nodes;
                });
    }
}
