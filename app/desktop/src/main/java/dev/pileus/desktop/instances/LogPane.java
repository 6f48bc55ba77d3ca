package dev.pileus.desktop.instances;

import dev.pileus.client.InstanceCalls;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.files.StartLog;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Shows an instance's console log, which helps when it does not start, and the log files that the
/// server keeps for it.
final class LogPane {
    /// The maximum number of characters shown, counted from the end of the log.
    private static final int LONGEST = 1 << 19;

    private final InstanceCalls instances;
    private final InstanceKey instance;
    private final Tasks tasks;
    private final Messages messages;
    private final Lifetime shown;
    private final ComboBox<String> logs = new ComboBox<>();
    private final TextArea text = new TextArea();
    private final Label errors = Widgets.paragraph("", "verdict", Tone.DANGER.styleClass());
    private Lifetime reading;

    LogPane(
            InstanceCalls instances,
            InstanceKey instance,
            Tasks tasks,
            Messages messages,
            Lifetime shown) {
        this.instances = instances;
        this.instance = instance;
        this.tasks = tasks;
        this.messages = messages;
        this.shown = shown;
        this.reading = shown.child();
        logs.setId("instance-logs");
        logs.getItems().setAll(messages.text("instances.log.console"));
        logs.getSelectionModel().selectFirst();
        logs.valueProperty().subscribe((_, _) -> read());
        errors.setId("instance-log-errors");
        text.setWrapText(true);
        text.setId("instance-log");
        text.setEditable(false);
        text.setAccessibleText(messages.text("instances.tab.log", instance.title()));
        text.getStyleClass().add("mono");
        VBox.setVgrow(text, Priority.ALWAYS);
    }

    /// Builds the pane.
    ///
    /// @param first the log to show instead of the console, if it exists
    Node node(Optional<String> first) {
        var refresh =
                Widgets.button(
                        "instance-log-refresh",
                        messages.text("instances.log.refresh"),
                        () -> read());
        tasks.start(
                "list logs",
                shown,
                () -> instances.logs(instance.project(), instance.name()),
                names -> {
                    logs.getItems().addAll(names);
                    first.filter(names::contains).ifPresent(logs::setValue);
                },
                _ -> {
                    // Ignores a failure to list the log files: the console log is readable without
                    // that list.
                });
        read();
        var page = new VBox(8, new HBox(8, logs, refresh), errors, text);
        page.getStyleClass().add("instance-page");
        return page;
    }

    private void read() {
        var name = logs.getValue();
        boolean isConsole = name.equals(logs.getItems().getFirst());
        Widgets.show(errors, false);
        reading.close();
        reading = shown.child();
        tasks.start(
                "read a log",
                reading,
                () ->
                        isConsole
                                ? instances.consoleLog(instance.project(), instance.name())
                                : instances.log(instance.project(), instance.name(), name),
                said -> {
                    var none = isConsole ? "instances.log.none" : "instances.log.empty";
                    text.setText(
                            said.isBlank()
                                    ? messages.text(none)
                                    : said.substring(Math.max(0, said.length() - LONGEST)));
                    text.end();
                    var lines = StartLog.errors(text.getText());
                    errors.setText(messages.text("page.log.errors", lines));
                    Widgets.show(errors, !lines.isEmpty());
                },
                failure -> text.setText(messages.text(ErrorTexts.details(failure))));
    }
}
