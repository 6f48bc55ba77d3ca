package dev.pileus.desktop.change;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.FocusScroll;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.backup.job.BackupAge;
import dev.pileus.model.backup.job.BackupWatch;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.Recheck;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.change.briefing.PlanBriefings;
import dev.pileus.model.change.briefing.ResultBriefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.instances.StartRemedy;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The dialog that shows a change before it runs or, when reopened, its progress and outcome.
final class PlanDialogController {

    private static final Logger LOG = LoggerFactory.getLogger(PlanDialogController.class);

    /// The height in pixels of a dialog that opens before its plan is known.
    private static final double UNKNOWN_HEIGHT = 620;

    private final Messages messages;
    private final List<PlanOption> offered;
    private final Optional<PlanRun> execution;
    private final ObservableValue<ClusterImage> cluster;
    private final PlanDialogHost host;
    private final Lifetime lifetime;
    private final OptionPlanner planner;

    /// Whether the plan has not run, or has failed.
    private final BooleanProperty offers = new SimpleBooleanProperty();

    private @Nullable PlannedChange shown;
    private @Nullable PlanSheet sheet;
    private boolean nothingLeft;
    private boolean stepsFold;
    private List<?> detailed = List.of();

    @FXML private VBox root;
    @FXML private ScrollPane scroll;
    @FXML private VBox head;
    @FXML private Label title;
    @FXML private Label subtitle;
    @FXML private VBox effects;
    @FXML private ProgressBar waiting;
    @FXML private Label retryTitle;
    @FXML private Button unfold;

    @FXML private TableView<PlanSheet.Row> table;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> subject;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> action;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> place;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> meanwhile;
    @FXML private TableColumn<PlanSheet.Row, PlanSheet.Row> why;
    @FXML private VBox details;
    @FXML private HBox modeRow;
    @FXML private ComboBox<PlanOption> modes;
    @FXML private HBox reasonRow;
    @FXML private Label reasonTitle;
    @FXML private TextField reason;
    @FXML private CheckBox acknowledgement;
    @FXML private VBox progressArea;
    @FXML private Label progressText;
    @FXML private ProgressBar progress;
    @FXML private VBox outcome;
    @FXML private HBox followUps;
    @FXML private VBox saved;
    @FXML private Button save;
    @FXML private Button abandon;
    @FXML private Button cancel;
    @FXML private Button run;

    private PlanTable rows;
    private ApprovalControls approval;
    private BriefingPane forecast;
    private BriefingPane findings;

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
        forecast = new BriefingPane(effects, messages, host.detailsOpen(), this::remedy);
        findings = new BriefingPane(outcome, messages, host.detailsOpen(), this::remedyAndLog);
        lifetime.follow(host.detailsOpen(), _ -> fold());
        host.covered()
                .flatMap(form -> form.stepsAtReview(messages))
                .ifPresent(steps -> head.getChildren().add(1, steps));
        host.covered()
                .flatMap(Content::size)
                .ifPresent(size -> root.setPrefSize(size.getWidth(), size.getHeight()));
        boolean leadsBack = execution.isEmpty() && host.covered().isPresent();
        Widgets.show(abandon, leadsBack);
        if (leadsBack) {
            cancel.toBack(); // to the left edge, where the form has its Back button
        }
        Widgets.setTitles(modes, option -> messages.text(option.title()));
        modes.getItems().setAll(offered);
        modes.getSelectionModel().selectFirst();
        reasonTitle.setLabelFor(reason);
        reason.setTextFormatter(
                new TextFormatter<>(edit ->
                        edit.getControlNewText().length() > Consent.LONGEST_REASON ? null : edit));
        approval = new ApprovalControls(run, acknowledgement, offers.not().or(planner.pending()));
        save.disableProperty().bind(planner.pending());
        host.shown().ifPresentOrElse(this::show, this::showThatItIsPlanned);
        modes.valueProperty().subscribe(_ -> refresh());
        execution.ifPresent(any -> lifetime.follow(any.status(), _ -> refresh()));
        lifetime.follow(cluster, _ -> refresh());
        if (waiting.isVisible()) {
            root.setMinHeight(UNKNOWN_HEIGHT);
        }
        // Stays while a change runs, since Close would else move aside for a retry.
        Widgets.show(run, offers.get() || runs());
        FxThread.later(() -> approval.firstFocus(cancel).requestFocus());
    }

    /// Updates the dialog: shows a running or completed change as it is, and otherwise recomputes
    /// the plan, since the cluster may have changed. A failed change is not recomputed if its
    /// option has its own retry handler.
    private void refresh() {
        var ended = execution.flatMap(any -> any.status().get().outcome());
        offers.set(!runs() && ended.map(result -> !result.isDone()).orElse(true));
        var option = modes.getValue();
        execution
                .filter(_ -> !offers.get() || option.again().isPresent() || recheck().isPresent())
                .map(PlanRun::change)
                .ifPresentOrElse(this::show, () -> planner.plan(option, cluster.getValue()));

        Widgets.show(modeRow, offers.get() && offered.size() > 1 && recheck().isEmpty());
        showProgress();
        cancel.setText(messages.text(cancelTitle()));
        execution.ifPresent(this::showStatus);
    }

    private boolean runs() {
        return execution.filter(PlanRun::isRunning).isPresent();
    }

    private void showProgress() {
        Widgets.show(progressArea, runs());
        Widgets.show(waiting, !runs() && (shown == null ? planner.pending().get() : shown.waits()));
    }

    /// Returns the retry of a change whose steps have all completed, which only reads.
    private Optional<Recheck> recheck() {
        return execution.flatMap(ran ->
                ran.status().get().outcome().flatMap(result -> Recheck.of(ran.change(), result)));
    }

    private void showThatItIsPlanned() {
        title.setText(messages.text("plan.computing"));
        run.setText("…");
        List.of(subtitle, effects, unfold, table, details, acknowledgement, save, saved)
                .forEach(node -> Widgets.show(node, false));
    }

    private void showPlanned(PlannedChange change) {
        boolean first = shown == null;
        show(change);
        showProgress();
        execution.ifPresent(this::showStatus);
        if (first) {
            FxThread.later(() -> approval.firstFocus(cancel).requestFocus());
        }
    }

    private void showFailure(Throwable failure) {
        LOG.error("A plan could not be computed", failure);
        shown = null;
        showThatItIsPlanned();
        Widgets.show(waiting, false);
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
        if (shown == null && change.isDestructive()) {
            BackupWatch.refreshAll();
        }
        if (sheet != null && change.equals(shown) && !nothingLeft) {
            showBriefing(change, sheet);
            return;
        }
        nothingLeft = false;
        shown = change;
        Widgets.show(saved, false);
        Widgets.show(save, execution.isEmpty() && modes.getValue().canSave(change));
        host.shown(change);
        sheet = change.sheet(messages);
        title.setText(sheet.title());
        subtitle.setText(sheet.subtitle());
        Widgets.show(subtitle, !sheet.subtitle().isEmpty());
        rows.show(sheet, row -> change.isNotable(row.key()));
        Widgets.show(
                reasonRow,
                execution.isEmpty() && change.claim().filter(WorkClaim::takesReason).isPresent());
        showBriefing(change, sheet);
        approval.show(
                host.productionQuestion()
                        .map(messages::text)
                        .map(sheet.approval()::confirming)
                        .orElse(sheet.approval()));
    }

    /// Shows the effects for as long as the plan can be run, or run again.
    private void showBriefing(PlannedChange change, PlanSheet planned) {
        boolean failed =
                execution
                        .flatMap(begun -> begun.status().get().outcome())
                        .filter(result -> !result.isDone() && !Recheck.suits(result))
                        .isPresent();
        var briefing =
                execution.isEmpty() || failed
                        ? briefing(change, planned)
                        : PlanBriefings.ofBegun(planned, messages);
        forecast.show(briefing);
        Widgets.show(retryTitle, failed && effects.isVisible());
        var content =
                List.of(
                        planned.after(),
                        planned.commandsHead(),
                        planned.commands(),
                        briefing.notes());
        if (!content.equals(detailed)) {
            detailed = content;
            details.getChildren().setAll(PlanDetails.of(planned, briefing.notes(), messages));
        }
        stepsFold = execution.isEmpty() && briefing.foldsSteps() && !change.leadsWithTable();
        fold();
    }

    private Briefing briefing(PlannedChange change, PlanSheet planned) {
        var image = cluster.getValue();
        var backups = BackupAge.of(change, image, messages.moments().now());
        return PlanBriefings.of(change, planned, backups, image, messages);
    }

    private void fold() {
        boolean open = host.detailsOpen().get();
        unfold.setText(messages.text(open ? "plan.details.hide" : "plan.details.show"));
        boolean planned = shown != null && !shown.waits();
        Widgets.show(unfold, planned && (stepsFold || !details.getChildren().isEmpty()));
        Widgets.show(table, planned && (open || !stepsFold));
        Widgets.show(details, planned && open);
    }

    private List<Button> remedy(Briefing.Line line) {
        return host.remedy(line).stream()
                .map(remedy ->
                        Widgets.link("effect-remedy", messages.text(remedy.title()), remedy.run()))
                .toList();
    }

    /// The remedy of a finding starts an instance, whose log tells why it has stopped.
    private List<Button> remedyAndLog(Briefing.Line line) {
        var buttons = new ArrayList<>(remedy(line));
        var text = messages.text("instances.do.log");
        line.remedy()
                .map(remedy -> remedy.request().subject())
                .map(instance -> Widgets.link("effect-log", text, () -> host.showLog(instance)))
                .ifPresent(buttons::add);
        return buttons;
    }

    /// Disables the run button and reports that nothing is left to do; the last plan stays visible.
    private void showThatNothingIsLeft() {
        nothingLeft = true;
        Widgets.show(save, false);
        var remark =
                new Remark(
                        Tone.CAUTION,
                        Phrase.of("plan.nothingLeft"),
                        Phrase.of("plan.nothingLeft.detail"));
        forecast.show(Briefing.under(remark, List.of(), List.of()));
        approval.withdraw();
    }

    private void showStatus(PlanRun running) {
        var status = running.status().get();
        var ended = status.outcome();
        progressText.setText(messages.text(status.said()));
        progress.setProgress(status.share());
        Map<Object, State> states = new HashMap<>();
        if (ended.isEmpty()) {
            states.putAll(running.observe(cluster.getValue()));
        } else if (running.change().equals(shown)) {
            states.putAll(running.change().states(cluster.getValue()));
        }
        states.putAll(ended.map(ResultBriefings::states).orElse(status.states()));
        rows.showStates(messages.text("plan.state"), states, messages);
        ended.ifPresent(result -> {
            if (result.isDone()) {
                approval.withdraw();
            }
            run.setText(
                    messages.text(table.getItems().size() > 1 ? "plan.retry" : "plan.retry.only"));
            if (Recheck.suits(result)) {
                approval.show(
                        new PlanSheet.Approval(messages.text("readback.again"), true, false, ""));
            }
            var image = cluster.getValue();
            findings.show(ResultBriefings.of(result, key -> StartRemedy.of(key, image)));
            var own = result.followUp().map(this::button);
            var next = offered.getFirst().next().apply(result).map(this::button);
            followUps.getChildren().setAll(Stream.concat(own.stream(), next.stream()).toList());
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
            host.run(recheck().orElseThrow(), "");
        } else if (again.isPresent()) {
            host.close();
            again.get().accept(execution.orElseThrow().change(), execution.orElseThrow().done());
        } else if (shown != null) {
            host.run(shown, reason.getText());
        }
    }

    @FXML
    void save() {
        host.save(
                modes.getValue(),
                result -> {
                    saved.getChildren().setAll(RemarkBox.of(result, messages));
                    Widgets.show(saved, true);
                });
    }

    @FXML
    void toggleDetails() {
        host.detailsOpen().set(!host.detailsOpen().get());
        if (details.isVisible()) {
            root.applyCss();
            root.layout();
            FocusScroll.reveal(stepsFold ? table : details);
        } else {
            scroll.setVvalue(0);
        }
    }

    @FXML
    void abandon() {
        host.close();
    }

    @FXML
    void close() {
        host.goBack();
    }
}
