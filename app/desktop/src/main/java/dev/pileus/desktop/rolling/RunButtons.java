package dev.pileus.desktop.rolling;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.rolling.report.RunSummary;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Status;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The row of buttons below a run; shows those that apply to its status.
final class RunButtons {
    private final RunDecisions decisions;
    private final RollingSession session;
    private final Messages messages;
    private final Button stop;
    private final CheckBox ask;
    private final Button pause;
    private final Button resume;
    private final Button start;
    private final HBox row;

    RunButtons(RunDecisions decisions, Messages messages) {
        this.decisions = decisions;
        this.session = decisions.session();
        this.messages = messages;
        stop =
                Widgets.button(
                        "rolling-stop",
                        messages.text("rolling.stop"),
                        () -> session.run.get().ifPresent(decisions::stop));
        stop.getStyleClass().add("dangerous");
        stop.setMinWidth(Region.USE_PREF_SIZE);
        ask = new CheckBox(messages.text("rolling.ask"));
        ask.setId("rolling-ask");
        ask.setOnAction(_ -> {
            boolean wanted = ask.isSelected();
            session.request(runner -> runner.askBeforeEach(wanted));
        });
        pause = Widgets.button("rolling-pause", "", this::togglePause);
        resume =
                Widgets.button(
                        "rolling-attach",
                        messages.text("rolling.choice.resume"),
                        decisions::resume);
        start =
                Widgets.button(
                        "rolling-new",
                        messages.text("rolling.start"),
                        () -> decisions.start(List.of()));
        resume.getStyleClass().add("accent");
        start.getStyleClass().add("accent");
        row = Widgets.row(18, stop, ask, Widgets.gap(), pause, resume, start);
        row.getStyleClass().add("run-buttons");
    }

    Node node() {
        return row;
    }

    private void togglePause() {
        if (!session.busy.get()) {
            session.run
                    .get()
                    .map(run -> !run.pauseRequested())
                    .ifPresent(wanted -> session.request(runner -> runner.pause(wanted)));
        }
    }

    void show(Optional<RunState> run) {
        var status = run.map(RunState::status).orElse(Status.FINISHED);
        boolean driven = session.isDriving();
        boolean idle = run.map(RunState::hasEnded).orElse(true);
        Widgets.show(stop, driven || status == Status.INTERRUPTED);
        Widgets.show(
                ask,
                driven
                        && run.filter(one -> !one.request().job().turnSteps().isEmpty())
                                .isPresent());
        Widgets.show(pause, status == Status.RUNNING);
        Widgets.show(resume, status == Status.INTERRUPTED);
        Widgets.show(start, idle);
        Widgets.show(row, status != Status.ELSEWHERE);
        resume.setDisable(session.busy.get());
        start.setDisable(
                !session.loaded.get()
                        || session.foreignMarker().isPresent()
                        || decisions.context().hindrance().isPresent());
        run.ifPresent(one -> {
            pause.setText(messages.text(new RunSummary(one).pauseTitle()));
            if (!session.busy.get()) {
                ask.setSelected(one.request().askBeforeEach());
            }
        });
    }
}
