package dev.pileus.model.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records what clients do to real clusters.
@RealIncus
@RealLxd
@RealPileus
@RealContainers
class HistoryRecordingIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path folder;

    @Test
    void recordsIncus(IncusCluster incus) throws Exception {
        records(incus, " @root");
    }

    @Test
    void recordsLxd(LxdCluster lxd) throws Exception {
        // LXD 5 names no requestor for these
        records(lxd, lxd.hasExtension("storage_and_network_operations") ? " @root" : "");
    }

    @Test
    void recordsPileus(PileusCluster pileus) throws Exception {
        records(pileus, " @root");
    }

    /// @param by how the entries of an exec and of a changed instance end
    private void records(RealCluster cluster, String by) throws Exception {
        cluster.client("profile", "create", "watched");
        cluster.client("profile", "set", "watched", "boot.stop.priority=1");
        cluster.launch("web", "m2", "-p", "default", "-p", "watched");
        var store = new HistoryStore(folder.resolve("cluster.db"));
        try (var client = Peers.overHttps(cluster, "m1")) {
            try (var _ = new Console(client, store)) {
                cluster.client(
                        "profile",
                        "set",
                        "watched",
                        "boot.stop.priority=2",
                        "environment.A=hunter2");
                awaitLine(
                        store,
                        "Changed profile watched: boot.stop.priority 1 → 2"
                                + " · environment.A changed @root");
                cluster.client("exec", "web", "--", "sh", "-c", "echo hunter3");
                awaitLine(store, "Ran a command in web" + by);
                assertThatThrownBy(() -> cluster.client("start", "web")).isNotNull();
                awaitLine(store, "Starting web failed: .*already running.*");
                var watched = client.profiles().get("default", "watched");
                var update = new ProfileUpdate("new", watched.value().config(), Map.of());
                client.profiles().update("default", "watched", update, "");
                awaitLine(
                        store,
                        "Changed profile watched: description not set → new @(?![0-9a-f]{12}$).+");
                cluster.client("config", "set", "web", "boot.stop.priority=5");
                awaitLine(store, "Changed instance web: boot.stop.priority not set → 5" + by);
            }
            cluster.client("profile", "set", "watched", "boot.stop.priority=3");
            cluster.client("init", RealCluster.IMAGE, "db");
            try (var _ = new Console(client, store)) {
                awaitLine(
                        store,
                        "The console was closed for .*: 1 instance is new · 1 profile changed");
            }
        }
        assertThat(lines(store)).filteredOn(line -> line.startsWith("Changed")).hasSize(3);
        assertThat(Files.readString(store.path(), ISO_8859_1)).doesNotContain("hunter");
    }

    private static void awaitLine(HistoryStore store, String pattern) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(lines(store)).anyMatch(one -> one.matches(pattern)));
    }

    private static List<String> lines(HistoryStore store) throws HistoryFault {
        return store.find(HistoryQuery.ALL, 100).stream().map(RecordingBench::line).toList();
    }

    /// A live cluster with a recorder that has begun its period.
    private static final class Console implements AutoCloseable {
        private final LiveCluster live;
        private final HistoryRecorder recorder;

        Console(ServerClient client, HistoryStore store) throws InterruptedException {
            var time = InstantSource.system();
            live = LiveCluster.open(new ClientSource(client), Intervals.standard(), time);
            live.awaitImage(
                    image -> image.link() instanceof Link.Connected link && link.live(), PATIENCE);
            recorder = new HistoryRecorder(store, List.of(), time, HistoryRecorder.SIZE_LIMIT);
            recorder.start(live);
            await().atMost(PATIENCE)
                    .until(() -> recorder.state().status() == HistoryRecorder.Status.RECORDING);
        }

        @Override
        public void close() {
            recorder.close();
            live.close();
        }
    }
}
