package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.rolling.RollingNodes.Slot;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.rolling.report.RunSummary;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Status;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows a rolling run: its current activity or reason for waiting, its members, and the gates
/// (conditions) that must pass before the next member.
final class RunPane {
    private static final int OUTPUT_ROWS = 6;

    private final RollingSession session;
    private final Messages messages;
    private final Slot banner = new Slot(8);
    private final HoldPane hold;
    private final RunTable table;
    private final Slot gates = new Slot(10);
    private final Label waited = Widgets.label("", "faint");
    private final Label outputTitle = Widgets.label("", "caption");
    private final TextArea outputText = new TextArea();
    private final VBox output;
    private final Slot notes = new Slot(4);
    private final ScrollPane scroll;

    RunPane(RunDecisions decisions, Messages messages, Lifetime lifetime) {
        this.session = decisions.session();
        this.messages = messages;
        hold = new HoldPane(decisions, messages);
        table = new RunTable(messages);
        banner.setId("rolling-banner");
        gates.setId("rolling-gates");
        waited.setMinWidth(Region.USE_PREF_SIZE);
        outputText.setId("rolling-output");
        outputText.setEditable(false);
        outputText.setPrefRowCount(OUTPUT_ROWS);
        outputText.getStyleClass().add("mono");
        outputTitle.setLabelFor(outputText);
        output = new VBox(6, outputTitle, outputText);
        output.setMinHeight(Region.USE_PREF_SIZE);
        scroll = new ScrollPane(new VBox(16, banner, hold.node(), table, output, gates, notes));
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add("dialog-scroll");
        lifetime.follow(table.selected(), _ -> showOutput());
    }

    Region node() {
        return scroll;
    }

    void show(RunState run) {
        if (hold.show(run)) {
            // Scrolls to the top later, because removing a focused button scrolls the pane to the
            // table.
            FxThread.later(() -> scroll.setVvalue(0));
        }
        table.show(run);
        showGates(run);
        showOutput();
        var texts = run.notes().stream().map(Remark::sentences).toList();
        notes.show(
                texts,
                () ->
                        texts.stream()
                                .map(messages::text)
                                .map(text -> Widgets.paragraph(text, "faint"))
                                .toList());
        tick();
    }

    /// Refreshes the elapsed and waiting times that the pane displays.
    void tick() {
        session.run
                .get()
                .ifPresent(run -> {
                    var now = messages.moments().now();
                    var summary = new RunSummary(run);
                    var remarks = new ArrayList<>(summary.remarks(now));
                    if (run.status() == Status.RUNNING) {
                        var doing = remarks.getFirst();
                        remarks.set(0, new Remark(doing.tone(), doing.headline(), advice(run)));
                    }
                    banner.show(
                            remarks,
                            () ->
                                    remarks.stream()
                                            .map(one -> OutputRemark.of(one, messages))
                                            .toList());
                    waited.setText(summary.waited(now).map(messages::text).orElse(""));
                    table.tick();
                });
    }

    private static Phrase advice(RunState run) {
        if (run.pauseRequested()) {
            return Phrase.of("rolling.advice.pausing");
        }
        return switch (run.phase()) {
            case UPDATE, ONE_VERSION -> Phrase.of("rolling.advice.update");
            case CHECK, BACKUP, DOWNLOAD, TURNS -> Phrase.of("rolling.advice.saved");
        };
    }

    private void showGates(RunState run) {
        var all = run.waiting().map(RunState.Waiting::gates).orElse(List.of());
        var title = new RunSummary(run).gatesTitle();
        boolean looking =
                run.status() == Status.RUNNING || run.hold().filter(Hold::isWatching).isPresent();
        var awaited = looking ? StepMark.Look.RUNNING : StepMark.Look.CLOSED;
        Optional<Node> wait = looking ? Optional.of(waited) : Optional.empty();
        gates.show(
                List.of(all, title, awaited),
                () -> {
                    var nodes = new ArrayList<>(GateList.of(messages, all, awaited, wait));
                    if (!nodes.isEmpty()) {
                        nodes.addFirst(RollingNodes.heading(messages, title));
                    }
                    return nodes;
                });
    }

    private void showOutput() {
        var member = table.selectedMember();
        Widgets.show(output, member.isPresent());
        member.ifPresent(chosen -> {
            var lines = RunSummary.output(chosen);
            var text =
                    messages.text(
                            lines.isEmpty()
                                    ? Phrase.of("rolling.output.none")
                                    : new Phrase.Joined("\n", lines));
            outputTitle.setText(messages.text("rolling.output", chosen.name()));
            if (!text.equals(outputText.getText())) {
                outputText.setText(text);
            }
        });
    }
}
