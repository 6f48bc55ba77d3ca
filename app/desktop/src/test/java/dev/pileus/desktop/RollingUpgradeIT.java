package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.LoopbackHosts;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.WriteWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.CheckBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The monthly job, through the window: five members go from Incus 6 to Incus 7 over ssh, and are
/// then restarted in turn.
@ExtendWith(Desktop.class)
@RealIncus
@RealIncus6
class RollingUpgradeIT {
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3", "m4", "m5");
    private static final Duration PATIENCE = Duration.ofMinutes(12);

    @TempDir Path settings;

    @Test
    @Timeout(1800)
    void updatesAndRebootsFiveMembers() throws Exception {
        try (var cluster = Incus6Cluster.start(ClusterOptions.size(5));
                var hosts = new LoopbackHosts(cluster);
                var window = new LiveConsole(settings)) {
            cluster.launch("web", "m2");
            cluster.launch("db", "m5");
            window.connect(cluster.issueTrustToken("console"), "lab");
            window.awaitImage(
                    "the instances",
                    PATIENCE,
                    image -> image.pending().isEmpty() && image.instances().size() == 2);

            plan(window, hosts);
            window.click("#wizard-next");

            awaitSaid(window, "Update daemons");
            await("the updates")
                    .atMost(PATIENCE)
                    .until(() -> hosts.updates().size() == MEMBERS.size());
            Desktop.photograph(window.scene(), "rolling-real-update");
            awaitSaid(window, "(1 of 5)");
            try (var writes = new WriteWatch(cluster)) {
                await("the third reboot").atMost(PATIENCE).until(() -> hosts.reboots().size() >= 3);
                Desktop.photograph(window.scene(), "rolling-real-reboot");
                awaitSaid(window, "5 members were updated and rebooted.");
                assertThat(writes.failures()).isEmpty();
                assertThat(writes.written()).isNotEmpty();
            }
            Desktop.photograph(window.scene(), "rolling-real-finished");

            assertThat(window.says("All members serve 7.0.")).isTrue();
            assertThat(
                            window.texts("#rolling-members", ".version").stream()
                                    .filter(text -> !text.isEmpty()))
                    .isNotEmpty()
                    .allMatch(text -> text.matches("6\\.0\\.\\d+ → 7\\.0\\.\\d+"));
            assertThat(hosts.updates()).containsExactlyInAnyOrderElementsOf(MEMBERS);
            assertThat(hosts.reboots()).containsExactlyInAnyOrderElementsOf(MEMBERS);
            assertThat(cluster.clusterMembers())
                    .allMatch(member -> member.condition() == MemberStatus.ONLINE);
            assertThat(cluster.client("list", "-c", "nsL", "-f", "csv").lines())
                    .containsExactlyInAnyOrder("db,RUNNING,m5", "web,RUNNING,m2");
        }
    }

    /// Fills in the wizard, with commands that restart one daemon and leave this machine alone.
    private static void plan(LiveConsole window, LoopbackHosts hosts) {
        window.pick("#map-maintenance", "menu-rolling-start");
        window.click("#rolling-job-update-and-reboot");
        window.type("#rolling-settle", "1");
        window.click("#wizard-next");
        window.type("#rolling-destination", hosts.destination());
        window.type("#rolling-command-backup", hosts.backup());
        window.type("#rolling-command-download", hosts.download());
        window.type("#rolling-command-update", hosts.update());
        window.type("#rolling-command-reboot", hosts.reboot());
        window.type("#rolling-command-boot-id", hosts.bootId());
        window.type("#rolling-command-directory", hosts.stateDirectory());
        assertThat(List.of("systemctl", "apt-get")).noneMatch(window::says);
        window.click("#wizard-next");
        window.awaitSaid("All 5 hosts are reached");
        Desktop.act(((CheckBox) window.node("#rolling-acknowledge"))::fire);
        Desktop.photograph(window.scene(), "rolling-real-checks");
    }

    /// Waits for a text, and fails at once if the run pauses instead.
    private static void awaitSaid(LiveConsole window, String text) {
        await(text)
                .atMost(PATIENCE)
                .until(() -> window.says(text) || window.shows("#rolling-hold"));
        assertThat(window.shows("#rolling-hold"))
                .as(() -> "paused: " + window.texts("#rolling-banner", ".label"))
                .isFalse();
    }
}
