package dev.pileus.desktop.plan;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.ShellWindow.DialogScroll;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.internal.backup.job.BackupAge;
import dev.pileus.model.internal.backup.job.BackupWatch;
import dev.pileus.model.internal.expected.Recheck;
import dev.pileus.model.internal.text.ShownRemarks;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The dialog that shows a change before it runs or, when reopened, its progress and outcome.
final class PlanDialogController {
    /// The maximum number of commands shown; the table still has a row for every step.
    private static final int MOST_LINES = 50;

    private static final Logger LOG = LoggerFactory.getLogger(PlanDialogController.class);

    private final Messages messages;
    private final List<PlanOption> offered;
    private final Optional<PlanRun> execution;
    private final ObservableValue<ClusterImage> cluster;
    private final PlanDialogHost host;
    private final Lifetime lifetime;
    private final OptionPlanner planner;
    private final BooleanProperty possible = new SimpleBooleanProperty();
    private @Nullable PlannedChange shown;
    private boolean nothingLeft;
    private String allCommands = "";

    @FXML private VBox root;
    @FXML private ScrollPane scroll;
    @FXML private VBox head;
    @FXML private Label title;
    @FXML private Label subtitle;
    @FXML private VBox verdicts;
    @FXML private TableView<PlanSheet.Row> table;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> subject;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> action;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> place;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> meanwhile;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> why;
    @FXML private Label after;
    @FXML private VBox remarks;
    @FXML private VBox backups;
    @FXML private VBox commandArea;
    @FXML private Label commands;
    @FXML private Button copy;
    @FXML private HBox modeRow;
    @FXML private ComboBox<PlanOption> modes;
    @FXML private CheckBox acknowledgement;
    @FXML private VBox progressArea;
    @FXML private Label progressText;
    @FXML private ProgressBar progress;
    @FXML private VBox outcome;
    @FXML private VBox saved;
    @FXML private Button save;
    @FXML private Button cancel;
    @FXML private Button run;

    private PlanTable rows;

    /// Creates the controller of the plan dialog.
    ///
    /// @param offered at least one option; the first is the default
    /// @param execution the running or finished run to show; empty if there is none yet
    PlanDialogController(
            Messages messages,
            List<PlanOption> offered,
            Optional<PlanRun> execution,
            ObservableValue<ClusterImage> cluster,
            PlanDialogHost host,
            Tasks tasks,
            Lifetime lifetime) {
        this.messages = messages;
        this.offered = List.copyOf(offered);
        this.execution = execution;
        this.cluster = cluster;
        this.host = host;
        this.lifetime = lifetime;
        this.planner = new OptionPlanner(tasks, lifetime, this::showPlanned, this::showFailure);
    }

    @FXML
    void initialize() {
        rows =
                new PlanTable(
                        table,
                        List.of(subject, action, place, meanwhile, why),
                        messages.language());
        new PlanKeys(root, scroll, table).install();
        DialogScroll.fit(scroll);
        host.covered()
                .flatMap(form -> form.stepsAtReview(messages))
                .ifPresent(steps -> head.getChildren().add(1, steps));
        Widgets.setTitles(modes, option -> messages.text(option.title()));
        modes.getItems().setAll(offered);
        modes.getSelectionModel().selectFirst();
        Widgets.show(progressArea, false);
        run.disableProperty()
                .bind(
                        possible.not()
                                .or(planner.pending())
                                .or(
                                        acknowledgement
                                                .visibleProperty()
                                                .and(acknowledgement.selectedProperty().not())));
        save.disableProperty().bind(planner.pending());
        host.shown().ifPresentOrElse(this::show, this::showThatItIsPlanned);
        modes.valueProperty().subscribe(_ -> refresh());
        execution.ifPresent(any -> lifetime.follow(any.status(), _ -> refresh()));
        lifetime.follow(cluster, _ -> refresh());
        FxThread.later(() -> firstFocus().requestFocus());
    }

    /// Returns the control to focus first; never the button of a destructive change, which Enter
    /// would trigger.
    private Node firstFocus() {
        if (acknowledgement.isVisible()) {
            return acknowledgement;
        }
        return run.isDefaultButton() && run.isVisible() && !run.isDisabled() ? run : cancel;
    }

    /// Updates the dialog: shows a running or completed change as it is, and otherwise recomputes
    /// the plan, since the cluster may have changed. A failed change is not recomputed if its
    /// option has its own retry handler.
    private void refresh() {
        var ended = execution.flatMap(any -> any.status().get().outcome());
        boolean runs = execution.filter(PlanRun::isRunning).isPresent();
        boolean offers = !runs && ended.map(result -> !result.isDone()).orElse(true);
        var option = modes.getValue();
        execution
                .filter(_ -> !offers || option.again().isPresent() || recheck().isPresent())
                .map(PlanRun::change)
                .ifPresentOrElse(this::show, () -> planner.plan(option, cluster.getValue()));

        Widgets.show(modeRow, offers && offered.size() > 1 && recheck().isEmpty());
        Widgets.show(run, offers);
        Widgets.show(save, execution.isEmpty() && !offered.getFirst().lacksFileFormat());
        Widgets.show(progressArea, runs);
        cancel.setText(messages.text(cancelTitle()));
        execution.ifPresent(this::showStatus);
    }

    /// Returns the retry of a change whose steps have all completed, which only reads.
    private Optional<Recheck> recheck() {
        return execution.flatMap(ran ->
                ran.status().get().result().flatMap(result -> Recheck.of(ran.change(), result)));
    }

    private void showThatItIsPlanned() {
        title.setText(messages.text("plan.computing"));
        run.setText("…");
        List.of(
                        subtitle,
                        verdicts,
                        table,
                        after,
                        remarks,
                        backups,
                        commandArea,
                        acknowledgement,
                        saved)
                .forEach(node -> Widgets.show(node, false));
    }

    private void showPlanned(PlannedChange change) {
        boolean first = shown == null;
        show(change);
        execution.ifPresent(this::showStatus);
        if (first) {
            FxThread.later(() -> firstFocus().requestFocus());
        }
    }

    private void showFailure(Throwable failure) {
        LOG.error("A plan could not be computed", failure);
        shown = null;
        showThatItIsPlanned();
        title.setText(messages.text("shell.mishap"));
    }

    private String cancelTitle() {
        return execution.isPresent()
                ? "plan.close"
                : host.covered().isPresent() ? "wizard.back" : "plan.cancel";
    }

    private void show(PlannedChange change) {
        if (shown != null && change.isEmpty()) {
            showThatNothingIsLeft();
            return;
        }
        showBackups(change);
        if (change.equals(shown) && !nothingLeft) {
            return;
        }
        nothingLeft = false;
        shown = change;
        Widgets.show(saved, false);
        host.shown(change);
        var sheet = change.sheet(messages);
        title.setText(sheet.title());
        subtitle.setText(sheet.subtitle());
        Widgets.show(subtitle, !sheet.subtitle().isEmpty());
        verdicts.getChildren().setAll(drawn(sheet.verdicts()));
        Widgets.show(verdicts, !sheet.verdicts().isEmpty());
        Widgets.show(table, true);
        rows.show(sheet);
        after.setText(sheet.after());
        Widgets.show(after, !sheet.after().isEmpty());
        remarks.getChildren().setAll(drawn(sheet.remarks()));
        Widgets.show(remarks, !sheet.remarks().isEmpty());
        allCommands = sheet.commands();
        commands.setText(
                messages.text(Phrase.firstOf(allCommands.lines().toList(), MOST_LINES, "\n")));
        Widgets.show(commandArea, !sheet.commands().isEmpty());
        copy.setText(messages.text("plan.copy"));
        showApproval(
                host.productionQuestion()
                        .map(messages::text)
                        .map(sheet.approval()::confirming)
                        .orElse(sheet.approval()));
    }

    private void showBackups(PlannedChange change) {
        if (shown == null && change.isDestructive()) {
            BackupWatch.refreshAll();
        }
        var ages = BackupAge.of(change, cluster.getValue(), messages.moments().now());
        backups.getChildren().setAll(drawn(ages));
        Widgets.show(backups, !ages.isEmpty());
    }

    /// Disables the run button and reports that nothing is left to do; the last plan stays visible.
    private void showThatNothingIsLeft() {
        nothingLeft = true;
        var remark =
                new Remark(
                        Tone.CAUTION,
                        Phrase.of("plan.nothingLeft"),
                        Phrase.of("plan.nothingLeft.detail"));
        remarks.getChildren().setAll(drawn(List.of(remark)));
        Widgets.show(remarks, true);
        possible.set(false);
    }

    private void showApproval(PlanSheet.Approval approval) {
        run.setText(approval.title());
        run.getStyleClass().removeAll("accent", "dangerous");
        run.getStyleClass().add(approval.destructive() ? "dangerous" : "accent");
        // Enter must not trigger a destructive change.
        run.setDefaultButton(!approval.destructive());
        boolean asks = approval.possible() && !approval.acknowledgement().isEmpty();
        acknowledgement.setText(approval.acknowledgement());
        acknowledgement.setSelected(false);
        Widgets.show(acknowledgement, asks);
        possible.set(approval.possible());
    }

    private List<Node> drawn(List<Remark> remarks) {
        return ShownRemarks.of(remarks, messages).stream()
                .map(remark -> RemarkBox.of(remark, messages))
                .toList();
    }

    private void showStatus(PlanRun running) {
        var status = running.status().get();
        var ended = status.result();
        progressText.setText(messages.text(status.said()));
        progress.setProgress(status.share());
        Map<Object, State> states = new HashMap<>();
        if (ended.isEmpty()) {
            states.putAll(running.observe(cluster.getValue()));
        } else if (running.change().equals(shown)) {
            states.putAll(running.change().states(cluster.getValue()));
        }
        states.putAll(status.states());
        rows.showStates(messages.text("plan.state"), states, messages);
        ended.ifPresent(result -> {
            run.setText(
                    messages.text(table.getItems().size() > 1 ? "plan.retry" : "plan.retry.only"));
            if (Recheck.suits(result)) {
                showApproval(
                        new PlanSheet.Approval(messages.text("readback.again"), true, false, ""));
            }
            outcome.getChildren().setAll(OutcomeNodes.of(result, messages));
            result.outcome().followUp().map(this::button).ifPresent(outcome.getChildren()::add);
            offered.getFirst()
                    .next()
                    .apply(result.outcome())
                    .map(this::button)
                    .ifPresent(outcome.getChildren()::add);
        });
    }

    private Button button(WindowNotice.Choice choice) {
        var button = new Button(messages.text(choice.title()));
        button.setOnAction(_ -> {
            host.close();
            choice.run().run();
        });
        return button;
    }

    private Button button(FollowUp next) {
        return Widgets.button(
                "plan-follow-up", messages.text(next.title()), () -> host.follow(next));
    }

    @FXML
    void run() {
        var again = execution.flatMap(_ -> modes.getValue().again());
        if (recheck().isPresent()) {
            host.run(recheck().orElseThrow());
        } else if (again.isPresent()) {
            host.close();
            again.get().accept(execution.orElseThrow().change(), execution.orElseThrow().done());
        } else if (shown != null) {
            host.run(shown);
        }
    }

    @FXML
    void save() {
        host.save(
                modes.getValue(),
                result -> {
                    saved.getChildren().setAll(drawn(List.of(result)));
                    Widgets.show(saved, true);
                });
    }

    @FXML
    void copy() {
        Widgets.copyToClipboard(allCommands);
        copy.setText(messages.text("plan.copied"));
    }

    @FXML
    void close() {
        host.goBack();
    }
}
