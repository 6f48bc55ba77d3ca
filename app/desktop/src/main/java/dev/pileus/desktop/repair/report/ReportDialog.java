package dev.pileus.desktop.repair.report;

import dev.pileus.api.Server;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.FileDialogs;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.report.SupportReport;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.stage.Window;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Collects a [SupportReport] about the open cluster, shows it, and saves the text that is shown.
///
/// @param health returns the latest findings of Health, if there are any
/// @param chooser asks for the file; empty if the user cancels
public record ReportDialog(
        ClusterContext context,
        Supplier<Optional<HealthReport>> health,
        Function<Messages, Optional<Path>> chooser)
        implements Content {
    public static void offer(ClusterContext context, Supplier<Optional<HealthReport>> health) {
        var dialog = new ReportDialog(context, health, ReportDialog::askForFile);
        context.offer(
                Action.of(
                                "cluster.report",
                                Phrase.of("report.action"),
                                MaterialDesignF.FILE_EXPORT_OUTLINE,
                                Entity.Console.class::isInstance,
                                _ -> context.shell().dialog().set(Optional.of(dialog)))
                        .in(Action.Section.OPEN));
    }

    @Override
    public Node open(Messages messages, Lifetime shown) {
        var card = new TextCard(messages);
        card.area().setText(messages.text("diagnosis.summary.asking"));
        var save =
                Widgets.button(
                        "report-save",
                        messages.text("report.save"),
                        () -> chooser.apply(messages).ifPresent(file -> save(card, file, shown)));
        save.setDefaultButton(true);
        save.setDisable(true);
        var findings = health.get();
        var server = context.image().server();
        context.tasks()
                .start(
                        "collect a report",
                        shown,
                        () -> collect(messages, server, findings),
                        text -> {
                            card.area().setText(text);
                            save.setDisable(false);
                        },
                        failure -> card.showError(ErrorTexts.of(failure)));
        return card.frame(
                context.shell(), Phrase.of("report.title"), Phrase.of("report.note"), save);
    }

    private String collect(Messages messages, Server server, Optional<HealthReport> findings)
            throws InterruptedException {
        var report = new SupportReport(messages);
        try {
            report.diagnosis(
                    DiagnosisService.of(context.plans().sources()).diagnose(_ -> false, _ -> {}),
                    _ -> false);
        } catch (StepPlan.FailedException refused) {
            var version = server.product().title() + " " + server.environment().serverVersion();
            report.noDiagnosis(
                    new Phrase.Joined(" ", List.of(refused.words(), Phrase.verbatim(version))));
        }
        findings.ifPresent(report::health);
        LogFileAppender.file().ifPresent(report::consoleLog);
        return report.text();
    }

    private void save(TextCard card, Path file, Lifetime shown) {
        var text = card.area().getText();
        context.tasks()
                .start(
                        "save a report",
                        shown,
                        () -> {
                            SupportReport.save(text, file);
                            return Phrase.of("report.saved", file.toString());
                        },
                        saved -> {
                            context.shell().closeDialog();
                            context.shell().tell(Tone.OK, saved);
                        },
                        failure -> card.showError(ErrorTexts.of(failure)));
    }

    private static Optional<Path> askForFile(Messages messages) {
        var dialog = FileDialogs.suggesting(messages.text("report.title"), "pileus-report.txt");
        var owner = Window.getWindows().stream().findFirst().orElse(null);
        return Optional.ofNullable(dialog.showSaveDialog(owner)).map(File::toPath);
    }
}
