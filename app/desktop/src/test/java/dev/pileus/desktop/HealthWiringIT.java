package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.connections.Opening;
import dev.pileus.model.fleet.ClusterCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The window checks the cluster that it shows, and keeps mutes for the command line.
@ExtendWith(Desktop.class)
class HealthWiringIT {
    @TempDir private Path settings;

    @Test
    void checksAnOpenClusterAndSavesAMute() throws Exception {
        try (var server = OddServer.start();
                var window = new LiveConsole(settings)) {
            server.tells(
                            "/1.0",
                            "{\"auth\":\"trusted\",\"config\":{\"core.https_address\":\":8443\"}}")
                    .tells("/1.0/cluster", "{\"enabled\":false}")
                    .tells("/1.0/cluster/members", "[]")
                    .tells("/1.0/storage-pools", "[]")
                    .tells("/1.0/networks", "[]")
                    .tells(
                            "/1.0/instances",
                            IntStream.range(0, 60)
                                    .mapToObj(
                                            "{\"name\":\"c%d\",\"project\":\"default\",\"expanded_config\":{\"security.privileged\":\"true\"}}"
                                                    ::formatted)
                                    .collect(Collectors.joining(",", "[", "]")));
            var cluster =
                    ((Opening.Opened) window.services().connector().open(server.connection()))
                            .cluster();
            window.show(cluster);
            window.resize(1440, 1300); // the muted findings come last

            window.click("#nav-health");
            window.awaitSaid("Privileged containers: 60");
            window.awaitSaid("This computer has no backup of the cluster");
            window.click(".finding-PRIVILEGED .health-fold");
            window.awaitSaid("Show 25 more of 35");
            window.photograph("health-many");
            window.click(".finding-PRIVILEGED .health-mute");
            window.robot().clickOn("#mute-week");
            window.awaitSaid("60 muted, the first until");
            window.photograph("health-muted");

            var elsewhere =
                    ClusterCheck.run(
                                    cluster,
                                    settings,
                                    false,
                                    Duration.ZERO,
                                    window.services().time())
                            .health();
            assertThat(elsewhere.muted()).hasSize(60);
            window.click(".finding-PRIVILEGED .health-unmute");
            window.awaitSaid("60 warnings, 1 note.");
        }
    }
}
