package dev.pileus.desktop.settings.placement;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.settings.placement.ScriptletTrial;
import dev.pileus.model.settings.placement.TrialCase;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import javafx.animation.PauseTransition;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/// Simulates a placement scriptlet for the selected scenario in the background, and shows the
/// result. Runs it again when the scriptlet or the cluster changes.
final class TrialPane {
    /// The minimum time between two scriptlet simulations that are triggered by cluster changes.
    private static final Duration REFRESH = Duration.seconds(2);

    private final ClusterContext context;
    private final Messages messages;
    private final ObjectProperty<Optional<TrialCase>> chosen;
    private final ComboBox<TrialCase> cases = new ComboBox<>();
    private final Label note = new Label();
    private final TrialTable table;
    private final VBox remarks = new VBox(8);
    private final TextArea log = new TextArea();
    private final VBox logPart;
    private final VBox result;
    private final LatestTask<Input, Output> trials;
    private final PauseTransition refresh = new PauseTransition(REFRESH);
    private Optional<String> source = Optional.empty();
    private Optional<ScriptletTrial> shown = Optional.empty();

    private record Input(ClusterImage image, String source, TrialCase occasion) {}

    private record Output(Input input, ScriptletTrial trial) {}

    /// Creates the pane that simulates a placement scriptlet.
    ///
    /// @param chosen the selected scenario, which outlives this pane
    /// @param lines receives the scriptlet line that decided the selected row's placement, or 0
    TrialPane(
            ClusterContext context,
            ObjectProperty<Optional<TrialCase>> chosen,
            IntConsumer lines,
            Messages messages,
            Lifetime lifetime) {
        this.context = context;
        this.chosen = chosen;
        this.messages = messages;
        table = new TrialTable(messages);
        table.getSelectionModel()
                .selectedItemProperty()
                .addListener((_, _, row) -> lines.accept(row == null ? 0 : row.line()));
        logPart = logPart();
        remarks.setId("placement-remarks");
        result = new VBox(12, remarks, table, logPart);
        Widgets.show(result, false);
        trials =
                new LatestTask<>(
                        context.tasks(),
                        "try a scriptlet",
                        lifetime,
                        input ->
                                new Output(
                                        input,
                                        ScriptletTrial.run(
                                                input.image(), input.source(), input.occasion())),
                        this::show,
                        context::report);
        offerCases();
        cases.valueProperty()
                .addListener((_, _, occasion) -> choose(Optional.ofNullable(occasion)));
        refresh.setOnFinished(_ -> refresh());
        lifetime.follow(context.cluster().image(), _ -> refresh.play());
        lifetime.atEnd(refresh::stop);
    }

    Node node() {
        var label = Widgets.label(messages.text("placement.try"), "placement-note");
        label.setMinWidth(Region.USE_PREF_SIZE);
        label.setLabelFor(cases);
        cases.setId("placement-case");
        cases.setPrefWidth(280);
        cases.setConverter(new CaseTitles(messages));
        note.setId("placement-note");
        note.getStyleClass().add("placement-note");
        note.setMaxWidth(Double.MAX_VALUE);
        note.setAlignment(Pos.CENTER_RIGHT);
        HBox.setHgrow(note, Priority.ALWAYS);
        var row = Widgets.row(12, label, cases, note);
        return new VBox(12, row, result);
    }

    void requestFocus() {
        cases.requestFocus();
    }

    /// Sets the scriptlet's source and starts simulating it.
    ///
    /// @param valid the source to simulate; empty while it has an error
    void tryOut(Optional<String> valid) {
        source = valid;
        begin();
    }

    private void choose(Optional<TrialCase> occasion) {
        if (occasion.isPresent() && !occasion.equals(chosen.get())) {
            chosen.set(occasion);
            begin();
        }
    }

    /// Starts a new simulation and greys out the previous result, which belongs to another
    /// scriptlet or scenario.
    private void begin() {
        shown = Optional.empty();
        result.setDisable(true);
        note.setText(
                messages.text(
                        source.isPresent() ? "placement.try.running" : "placement.try.invalid"));
        start();
    }

    private void refresh() {
        var before = cases.getValue();
        if (!cases.isShowing()) {
            offerCases();
        }
        if (!before.equals(cases.getValue()) || shown.filter(ScriptletTrial::stopped).isEmpty()) {
            start();
        }
    }

    private void start() {
        source.ifPresent(text -> trials.take(new Input(context.image(), text, cases.getValue())));
    }

    private void offerCases() {
        var all = TrialCase.all(context.image());
        if (!cases.getItems().equals(all)) {
            var kept = chosen.get().filter(all::contains).orElse(all.getFirst());
            cases.getItems().setAll(all);
            cases.setValue(kept);
        }
    }

    private void show(Output output) {
        var trial = output.trial();
        if (!source.equals(Optional.of(output.input().source()))
                || !output.input().occasion().equals(cases.getValue())
                || shown.equals(Optional.of(trial))) {
            return;
        }
        shown = Optional.of(trial);
        note.setText(messages.text("placement.try.note"));
        table.show(trial.rows());
        remarks.getChildren()
                .setAll(trial.remarks().stream().map(one -> RemarkBox.of(one, messages)).toList());
        var lines = trial.log().stream().map(messages::text).collect(Collectors.joining("\n"));
        if (!lines.equals(log.getText())) {
            log.setText(lines);
        }
        log.setPrefRowCount(Math.min(trial.log().size(), 6));
        Widgets.show(remarks, !trial.remarks().isEmpty());
        Widgets.show(logPart, !trial.log().isEmpty());
        Widgets.show(result, true);
        result.setDisable(false);
    }

    private VBox logPart() {
        var title = Widgets.label(messages.text("placement.log"), "settings-name");
        title.setLabelFor(log);
        log.setId("placement-log");
        log.setEditable(false);
        log.setMinHeight(Region.USE_PREF_SIZE);
        return new VBox(6, title, log);
    }

    private static final class CaseTitles extends StringConverter<TrialCase> {
        private final Messages messages;

        CaseTitles(Messages messages) {
            this.messages = messages;
        }

        @Override
        public String toString(@Nullable TrialCase occasion) {
            return occasion == null ? "" : messages.text(occasion.title());
        }

        @Override
        public TrialCase fromString(String title) {
            throw new UnsupportedOperationException("The list of cases is not editable");
        }
    }
}
