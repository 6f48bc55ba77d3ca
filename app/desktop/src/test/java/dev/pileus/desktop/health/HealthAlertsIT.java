package dev.pileus.desktop.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
@Slow
class HealthAlertsIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);
    private final ObjectProperty<HealthState> state =
            new SimpleObjectProperty<>(new HealthState.Waiting());
    private final Lifetime connection = new Lifetime();
    private final List<String> delivered = new CopyOnWriteArrayList<>();

    @BeforeEach
    void openInTheBackground() {
        var shell = console.shell();
        Desktop.act(() -> {
            HealthAlerts.follow(shell, console.cluster().image(), state, connection);
            shell.alerts()
                    .deliverTo(remark ->
                            delivered.add(shell.messages().get().text(remark.headline())));
            shell.alerts().foreground().set(false);
        });
        check(SampleCluster.without("node6"));
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void namesANewErrorInTheTitleAndInAnAlert() {
        assertThat(title()).isEqualTo("prod-east – Pileus");

        check(SampleCluster.image());

        assertThat(title()).isEqualTo("node6 is offline – prod-east – Pileus");
        await().untilAsserted(() -> assertThat(delivered).containsExactly("node6 is offline"));
        Desktop.act(() -> console.shell().speak(Language.JAPANESE));
        assertThat(title()).startsWith("node6 がオフライン");
        Desktop.act(connection::close);
        assertThat(title()).isEqualTo("prod-east – Pileus");
    }

    @Test
    void tellsALostLeaderFromALostConnection() {
        var lost = new Link.Interrupted(new Trouble.NoLeader(""), SampleCluster.SILENT_SINCE);

        check(SampleCluster.interrupted(lost));

        assertThat(title()).isEqualTo("The database has no leader – prod-east – Pileus");
    }

    @Test
    void namesALostConnection() {
        var lost = new Link.Interrupted(new Trouble.NoAnswer("EOF"), SampleCluster.SILENT_SINCE);

        check(SampleCluster.interrupted(lost));

        assertThat(title()).isEqualTo("Connection lost – prod-east – Pileus");
        await().untilAsserted(() -> assertThat(delivered).containsExactly("Connection lost"));
    }

    /// Shows the image's report, in which only notes and offline members are not muted.
    private void check(ClusterImage image) {
        var all = HealthChecks.evaluate(image, HealthSurvey.NONE, SampleCluster.NOW);
        Predicate<Finding> counts =
                found ->
                        found.severity() == Severity.NOTE
                                || found.code() == CheckCode.MEMBER_OFFLINE;
        var report =
                new HealthReport(
                        all.checkedAt(),
                        all.findings().stream().filter(counts).toList(),
                        all.unchecked(),
                        all.passed(),
                        all.notApplicable(),
                        all.findings().stream()
                                .filter(counts.negate())
                                .map(found ->
                                        new HealthReport.Muted(
                                                found, SampleCluster.NOW.plusSeconds(60)))
                                .toList(),
                        all.capacity(),
                        all.capacityRows());
        console.show(image);
        Desktop.act(() -> state.set(new HealthState.Checked(report, true, Optional.empty())));
    }

    private String title() {
        return FxThread.ask(() -> ((Stage) console.scene().getWindow()).getTitle());
    }
}
