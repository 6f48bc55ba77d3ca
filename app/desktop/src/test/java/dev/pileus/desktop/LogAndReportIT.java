package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.repair.report.LogFileAppender;
import dev.pileus.desktop.repair.report.ReportDialog;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Target;
import dev.pileus.model.repair.report.ConsoleLog;
import dev.pileus.model.repair.report.PlantedSecrets;
import dev.pileus.model.text.Language;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.TextArea;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@ExtendWith(Desktop.class)
class LogAndReportIT {
    private static final Logger LOG = (Logger) LoggerFactory.getLogger(LogAndReportIT.class);
    @TempDir private Path home;

    @AfterEach
    void endLog() {
        LOG.setLevel(null);
        var root = LOG.getLoggerContext().getLogger(Logger.ROOT_LOGGER_NAME);
        Optional.ofNullable(root.getAppender("file"))
                .ifPresent(appender -> {
                    root.detachAppender(appender);
                    appender.stop();
                });
    }

    @Test
    void logsWholeTracesWithoutSecrets() throws Exception {
        LogFileAppender.install(home, Desktop.CLOCK);
        var trace = new IOException("plain");
        LOG.info("Not by default");
        LOG.warn("A warning", trace);
        LOG.setLevel(Level.DEBUG);
        var planted = new PlantedSecrets();
        for (var message : planted.messages()) {
            var failure = new IllegalStateException("outer", new IOException(message));
            failure.addSuppressed(new IOException(message));
            LOG.debug(message);
            LOG.debug("Sent {}", message, failure);
        }

        var text = Files.readString(ConsoleLog.newest(home).orElseThrow());

        assertThat(text.lines().findFirst().orElseThrow())
                .endsWith("Started " + ConsoleLog.versions());
        assertThat(text)
                .contains("A warning", "Caused by: ", "Suppressed: ")
                .doesNotContain("Not by default");
        assertThat(trace.getStackTrace()).allMatch(frame -> text.contains("\tat " + frame));
        planted.assertAbsentFrom(text);
    }

    @Test
    void theMenuNamesAFolderThatCannotBeWritten() throws Exception {
        var folder = Files.createFile(ConsoleLog.folder(home));
        LogFileAppender.install(home, Desktop.CLOCK);
        try (var window = new LiveConsole(home)) {
            window.pick("#settings", "settings-log");

            window.awaitNotice("could not open a file in " + folder);
        }
    }

    @Test
    void leadsFromAnErrorToTheLogAndSavesTheShownReportOfADeadCluster() throws Exception {
        LogFileAppender.install(home, Desktop.CLOCK);
        try (var refusing = new Socket();
                var window = new LiveConsole(home)) {
            var shell = window.console().shell();
            window.resize(1100, 700);
            new ConsoleMain.UncaughtExceptions(shell)
                    .uncaughtException(
                            Thread.currentThread(), new IllegalStateException("no legs"));
            window.awaitSaid("Open the Pileus log");
            window.click("#notices .button");
            awaitText(window, "no legs");
            assertThat(window.says("console-1.log")).isTrue();
            photograph(window, "log");
            window.click("#report-close");

            refusing.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            var connector = window.services().connector();
            var found =
                    (Resolution.Found)
                            connector.find(
                                    Target.parse("https://127.0.0.1:" + refusing.getLocalPort()));
            window.show(((Opening.Opened) connector.openUnanswered(found.connection())).cluster());
            window.pick("#picker", "picker-cluster-report");
            awaitText(window, "refuses connections");
            assertThat(window.says("names and addresses")).isTrue();
            photograph(window, "report");

            var file = home.resolve("later/report.txt");
            var dialog = (ReportDialog) FxThread.ask(() -> shell.dialog().get().orElseThrow());
            Desktop.act(() ->
                    shell.dialog()
                            .set(
                                    Optional.of(
                                            new ReportDialog(
                                                    dialog.context(),
                                                    dialog.health(),
                                                    _ -> Optional.of(file)))));
            var shown = awaitText(window, "no legs");
            window.click("#report-save");
            window.awaitSaid("The folder does not exist.");
            assertThat(window.dialogFits()).isTrue();
            Desktop.photograph(window.scene(), "report-unsaved");
            Files.createDirectory(home.resolve("later"));
            window.click("#report-save");
            window.awaitNotice("Saved the report");
            assertThat(Files.readString(file)).isEqualTo(shown);
        }
    }

    private static void photograph(LiveConsole window, String name) {
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> window.console().shell().speak(language));
            awaitText(window, "no legs");
            Desktop.photograph(window.scene(), name + "-" + language.code());
            window.assertNothingCut(".dialog-card");
        }
    }

    private static String awaitText(LiveConsole window, String part) {
        window.awaitClickable("#report-text");
        var area = (TextArea) window.node("#report-text");
        window.awaitShown(part, () -> FxThread.ask(() -> area.getText().contains(part)));
        return FxThread.ask(area::getText);
    }
}
