package dev.pileus.desktop.repair.report;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.Browser;
import dev.pileus.model.repair.report.ConsoleLog;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.Node;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Shows the path and the end of this console's log, and hands the file to the system's viewer.
public record LogDialog(Shell shell, Tasks tasks, Path configuration) {
    public void offer(Lifetime lifetime) {
        shell.actions()
                .add(
                        Action.of(
                                        Shell.OPEN_LOG,
                                        Phrase.of("report.log.open"),
                                        MaterialDesignF.FILE_DOCUMENT_OUTLINE,
                                        Entity.Console.class::isInstance,
                                        _ -> show())
                                .in(Action.Section.OPEN),
                        lifetime);
    }

    private void show() {
        LogFileAppender.file()
                .ifPresentOrElse(
                        file ->
                                shell.dialog()
                                        .set(
                                                Optional.of((messages, shown) ->
                                                        open(file, messages, shown))),
                        () ->
                                shell.tell(
                                        Tone.CAUTION,
                                        Phrase.of(
                                                "report.log.none",
                                                ConsoleLog.folder(configuration).toString())));
    }

    private Node open(Path file, Messages messages, Lifetime shown) {
        var card = new TextCard(messages);
        tasks.start(
                "read the log",
                shown,
                () -> ConsoleLog.tail(file),
                card.area()::appendText,
                failure ->
                        card.showError(
                                Phrase.of(
                                        "exports.file.unreadable",
                                        file.toString(),
                                        failure.toString())));
        var viewer =
                Widgets.button(
                        "report-viewer",
                        messages.text("report.log.viewer"),
                        () -> view(file, card, shown));
        return card.frame(
                shell,
                Phrase.of("report.log.title"),
                Phrase.of("report.log.note", file.toString()),
                viewer);
    }

    private void view(Path file, TextCard card, Lifetime shown) {
        tasks.start(
                "open the log",
                shown,
                () -> Browser.ofThisProcess().open(file.toUri()),
                opened -> {
                    if (!opened) {
                        card.showError(Phrase.of("report.log.noViewer"));
                    }
                },
                failure -> card.showError(ErrorTexts.of(failure)));
    }
}
