package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Shuts a cluster down in the window, follows it while it is off, and starts it again.
@RealContainers
@ExtendWith(Desktop.class)
class ShutdownWindowIT {
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

    @TempDir private Path settings;

    @Test
    @RealIncus
    void saysThatTheClusterIsShutDownUntilItIsStarted(@OwnCluster IncusCluster cluster)
            throws Exception {
        cluster.launch("web", "m1");
        cluster.launch("db", "m2");
        try (var window = new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()))) {
            window.connect(cluster.issueTrustToken("console"), "lab");
            window.awaitImage(
                    "the instances", Duration.ofMinutes(1), image -> image.instances().size() == 2);

            window.run("cluster.shutdown");
            window.awaitSaid("Put the members into maintenance");
            for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
                Desktop.act(() -> window.console().shell().speak(language));
                window.awaitClickable("#plan-run");
                Desktop.photograph(window.scene(), "shutdown-plan-" + language.code());
            }
            window.type("#plan-reason", "new UPS");
            window.click("#plan-run");
            window.awaitSaid("Do not cut the power yet");
            window.photograph("shutdown-by-hand");
            Desktop.act(window.console().shell()::closeDialog);
            window.awaitClickable("#shutdown-start");
            window.photograph("shutdown-map");
            assertThat(window.saidIn("#maintenance-tray")).doesNotContainAnyElementsOf(MEMBERS);

            MEMBERS.forEach(cluster::killDaemon);
            window.awaitClickable("#outage-others");
            window.photograph("shutdown-asking");
            assertThat(window.saidIn("#outage-banner"))
                    .anyMatch(text -> text.startsWith("The cluster is shut down"))
                    .contains("Details")
                    .noneMatch(text -> text.contains("lab"));
            window.awaitSaid("once the daemons of 2 of m1, m2, m3 run");
            window.photographInAllLooks("shutdown-off");
            window.click("#outage-others");
            window.awaitClickable("#diagnosis-of-m3");
            assertThat(window.shows("#diagnosis-repair")).isFalse();
            window.click("#diagnosis-close");

            cluster.launchDaemon("m3");
            cluster.launchDaemon("m2");
            cluster.startDaemon("m1");
            window.awaitClickable("#shutdown-start");
            assertThat(notices(window)).anyMatch(text -> text.contains("Do not cut the power"));
            window.click("#shutdown-start");
            window.awaitClickable("#plan-run");
            window.photograph("startup-plan");
            window.click("#plan-run");
            window.awaitSaid("all 2 instances run again");
            window.awaitShown("no banner", () -> !window.shows("#shutdown-banner"));
            window.photograph("startup-done");
            assertThat(notices(window)).noneMatch(text -> text.contains("Do not cut the power"));
            assertThat(cluster.client("list", "-f", "csv", "-c", "ns").lines())
                    .containsExactly("db,RUNNING", "web,RUNNING");
        }
    }

    private static List<String> notices(LiveConsole window) {
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());
        return FxThread.ask(() ->
                window.console().shell().notices().stream()
                        .map(WindowNotice::text)
                        .map(english::text)
                        .toList());
    }
}
