package dev.pileus.desktop.instances;

import dev.pileus.client.InstanceCalls;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Messages;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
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
        logs.setOnAction(_ -> read());
        text.setId("instance-log");
        text.setEditable(false);
        text.getStyleClass().add("mono");
        VBox.setVgrow(text, Priority.ALWAYS);
    }

    Node node() {
        var refresh =
                Widgets.button(
                        "instance-log-refresh",
                        messages.text("instances.log.refresh"),
                        () -> read());
        tasks.start(
                "list logs",
                shown,
                () -> instances.logs(instance.project(), instance.name()),
                logs.getItems()::addAll,
                _ -> {
                    // Ignores a failure to list the log files: the console log is readable without
                    // that list.
                });
        read();
        var page = new VBox(8, new HBox(8, logs, refresh), text);
        page.getStyleClass().add("instance-page");
        return page;
    }

    private void read() {
        boolean isConsole = logs.getSelectionModel().getSelectedIndex() <= 0;
        var name = logs.getValue();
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
                },
                failure -> text.setText(messages.text(ErrorTexts.details(failure))));
    }
}
