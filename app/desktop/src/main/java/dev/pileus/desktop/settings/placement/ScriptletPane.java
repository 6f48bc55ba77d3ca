package dev.pileus.desktop.settings.placement;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.settings.SettingsEditor;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.settings.placement.ScriptletExample;
import dev.pileus.model.settings.placement.ScriptletProblem;
import dev.pileus.model.settings.placement.TrialCase;
import dev.pileus.model.text.Messages;
import java.util.Locale;
import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.fxmisc.flowless.VirtualizedScrollPane;

/// The editor of the placement scriptlet, with a simulated run of it below. Its text is an unsaved
/// edit of the cluster settings, which is discarded or saved together with their other edits.
final class ScriptletPane {
    /// The pause in typing after which the scriptlet is validated.
    private static final Duration PAUSE = Duration.millis(300);

    private static final int LINE_HEIGHT = 19;
    private static final int PADDING = 14;
    private static final int FEWEST_LINES = 6;
    private static final int MOST_LINES = 18;

    private final ClusterContext context;
    private final SettingsEditor editor;
    private final Messages messages;
    private final TrialPane trial;
    private final ScriptletArea area;
    private final VirtualizedScrollPane<ScriptletArea> scroll;
    private final Label problem = Widgets.uncut("", "config-fault");
    private final Button remove = new Button();
    private final LatestTask<Checked, Checked> checks;
    private final PauseTransition pause = new PauseTransition(PAUSE);
    private String source = "";
    private boolean loading;

    private record Checked(Capabilities server, String source, Optional<ScriptletProblem> problem) {
        Checked checked() {
            return new Checked(server, source, ScriptletProblem.of(server, source));
        }
    }

    ScriptletPane(
            ClusterContext context,
            SettingsEditor editor,
            ObjectProperty<Optional<TrialCase>> occasion,
            Messages messages,
            Lifetime lifetime) {
        this.context = context;
        this.editor = editor;
        this.messages = messages;
        trial = new TrialPane(context, occasion, this::reveal, messages, lifetime);
        area = new ScriptletArea(trial::requestFocus);
        scroll = new VirtualizedScrollPane<>(area);
        checks =
                new LatestTask<>(
                        context.tasks(),
                        "check a scriptlet",
                        lifetime,
                        Checked::checked,
                        this::show,
                        context::report);
        pause.setOnFinished(_ -> check());
        lifetime.atEnd(pause::stop);
        lifetime.follow(editor.value(ScriptletSetup.KEY), this::follow);
        area.getUndoManager().forgetHistory();
        area.textProperty().addListener((_, _, text) -> typed(text));
        lifetime.atEnd(area::dispose);
        check();
    }

    Node node() {
        area.setId("placement-scriptlet");
        area.setAccessibleText(messages.text("placement.title"));
        area.setAccessibleHelp(messages.text("placement.keys"));
        var hint = Widgets.label(messages.text("placement.none"), "placement-note");
        area.setPlaceholder(hint);
        var box = new StackPane(scroll);
        box.getStyleClass().add("scriptlet-box");
        problem.setId("placement-problem");

        Widgets.show(problem, false);
        var pane = new VBox(12, new VBox(6, header(), box, problem), trial.node());
        pane.setId("placement");
        pane.getStylesheets().add(Widgets.styleSheet("/css/placement.css"));
        return pane;
    }

    private Node header() {
        var title = Widgets.label(messages.text("placement.title"), "settings-heading");
        title.setLabelFor(area);
        Widgets.stretch(title);
        remove.setId("placement-remove");
        remove.setText(messages.text("placement.remove"));
        remove.getStyleClass().add("link");
        remove.setOnAction(_ -> area.show(""));
        var examples = new MenuButton(messages.text("placement.examples"));
        examples.setId("placement-examples");
        for (var example : ScriptletExample.offeredBy(context.image().capabilities())) {
            var item = new MenuItem(messages.text(example.title()));
            item.setId("placement-example-" + example.name().toLowerCase(Locale.ROOT));
            item.setOnAction(_ -> area.show(example.source()));
            examples.getItems().add(item);
        }
        return Widgets.row(12, title, remove, examples);
    }

    private void typed(String text) {
        if (!loading) {
            source = text.isBlank() ? "" : text;
            editor.set(ScriptletSetup.KEY, source);
        }
    }

    /// Updates the editor after the scriptlet setting changed by typing, by Discard or on the
    /// server. Text that this method puts into the editor is not recorded as a user's edit, even
    /// though the editor normalizes its line endings.
    private void follow(String value) {
        if (!value.strip().equals(source.strip())) {
            loading = true;
            area.show(value);
            loading = false;
            source = value;
        }
        int lines = Math.clamp(value.lines().count() + 1, FEWEST_LINES, MOST_LINES);
        scroll.setPrefHeight(lines * LINE_HEIGHT + PADDING);
        scroll.setMinHeight(Region.USE_PREF_SIZE);
        Widgets.show(remove, !value.isEmpty());
        pause.playFromStart();
    }

    private void check() {
        pause.stop();
        checks.take(new Checked(context.image().capabilities(), source, Optional.empty()));
    }

    private void show(Checked checked) {
        if (!checked.source().equals(source)) {
            return;
        }
        var found = checked.problem();
        area.mark(found.map(ScriptletProblem::line).orElse(0), "faulty");
        problem.setText(found.map(one -> messages.text(one.text())).orElse(""));
        Widgets.show(problem, found.isPresent());
        editor.refuse(ScriptletSetup.KEY, found.map(ScriptletProblem::text));
        trial.tryOut(Optional.of(source).filter(_ -> found.isEmpty()));
    }

    private void reveal(int line) {
        area.reveal(line, "deciding");
    }
}
