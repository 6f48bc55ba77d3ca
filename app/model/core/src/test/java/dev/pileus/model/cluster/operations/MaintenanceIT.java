package dev.pileus.model.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.cluster.operations.OperationWork.OperationProgress.Count;
import dev.pileus.model.cluster.operations.OperationWork.OperationStage;
import dev.pileus.model.history.History;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.Occurrence;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// What the activity pane shows while a member is evacuated and restored.
class MaintenanceIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String TOLD = "cluster-member-";

    abstract static class Contract {
        private final RealCluster cluster;
        private final ServerClient client;
        private final LiveCluster live;
        private final History history;
        private final OperationBoard board;
        private final List<RunningOperation> seen = new CopyOnWriteArrayList<>();

        Contract(RealCluster cluster) {
            var time = InstantSource.system();
            this.cluster = cluster;
            client = ServerClient.open(ClientSettings.unix(cluster.socket("m1")));
            Peers.awaitQuiet(client);
            live = LiveCluster.open(new ClientSource(client), Intervals.standard(), time);
            history = History.of(live, time, 100);
            board = OperationBoard.of(live, time);
            board.subscribe(seen::addAll);
        }

        @BeforeEach
        void awaitEvents() {
            await().atMost(TIMEOUT)
                    .until(() ->
                            live.image().link() instanceof Link.Connected connected
                                    && connected.live());
        }

        @AfterEach
        void close() {
            board.close();
            history.close();
            live.close();
            client.close();
            cluster.tidy();
        }

        @Test
        void showsHowFarAnEvacuationAndARestoreCame() {
            cluster.launch("moves", "m3");
            cluster.launch("stays", "m3", "-c", "cluster.evacuate=stop");
            await().atMost(TIMEOUT).until(() -> running() == 2);

            cluster.client("cluster", "evacuate", "m3", "--force");
            var evacuation =
                    await().atMost(TIMEOUT)
                            .until(() -> over(OperationWork.Evacuating.class), Optional::isPresent);
            assertThat(evacuation.orElseThrow().stage()).isEqualTo(new OperationStage.Succeeded());
            assertThat(evacuation.orElseThrow().member()).isEqualTo("m3");
            assertCountsUpToTwo(OperationWork.Evacuating.class);
            await().atMost(TIMEOUT).until(() -> told("evacuated"));
            await().atMost(TIMEOUT).until(() -> running() == 0);

            cluster.client("cluster", "restore", "m3", "--force");
            var restore =
                    await().atMost(TIMEOUT)
                            .until(() -> over(OperationWork.Restoring.class), Optional::isPresent);
            assertThat(restore.orElseThrow().stage()).isEqualTo(new OperationStage.Succeeded());
            assertCountsUpToTwo(OperationWork.Restoring.class);
            await().atMost(TIMEOUT).until(() -> told("restored"));
            await().atMost(TIMEOUT).until(() -> running() == 2);
        }

        @Test
        void showsTheServersWordsWhenAnEvacuationFails() {
            var words = provokeRefusal();
            client.members().evacuate("m3", "");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(history.entries())
                                    .extracting(HistoryEntry::occurrence)
                                    .anyMatch(one ->
                                            one
                                                            instanceof
                                                            Occurrence.OperationFailed(
                                                                    var work,
                                                                    var error)
                                                    && work.equals(
                                                            new OperationWork.Evacuating("m3"))
                                                    && error.matches(words)));
        }

        /// Makes the next evacuation of `m3` fail, and returns a pattern of the server's words.
        String provokeRefusal() {
            cluster.client("cluster", "evacuate", "m3", "--force");
            await().atMost(TIMEOUT)
                    .until(() -> over(OperationWork.Evacuating.class), Optional::isPresent);
            return "Cluster member is already evacuated";
        }

        /// The first sight may come after the first instance is done, so a start at 0 is no
        /// promise.
        private void assertCountsUpToTwo(Class<? extends OperationWork> work) {
            var counts = counts(work);
            assertThat(counts).extracting(Count::all).containsOnly(2);
            assertThat(counts).extracting(Count::done).isSorted().endsWith(2);
        }

        private Optional<RunningOperation> over(Class<? extends OperationWork> work) {
            return seen.stream()
                    .filter(one -> work.isInstance(one.work()))
                    .filter(one -> one.stage().isOver())
                    .findFirst();
        }

        private List<Count> counts(Class<? extends OperationWork> work) {
            return seen.stream()
                    .filter(one -> work.isInstance(one.work()))
                    .flatMap(one -> one.progress().count().stream())
                    .distinct()
                    .toList();
        }

        private long running() {
            return live.image().instancesOn("m3").stream().filter(Instance::isRunning).count();
        }

        private boolean told(String what) {
            return history.entries().stream()
                    .filter(one -> one.subject().equals(HistorySubject.member("m3")))
                    .anyMatch(one -> one.occurrence().equals(new Occurrence.Told(TOLD + what)));
        }
    }

    @Nested
    @RealIncus
    class OnIncus extends Contract {
        private final IncusCluster incus;

        OnIncus(IncusCluster cluster) {
            super(cluster);
            this.incus = cluster;
        }

        /// Incus 7 accepts a second evacuation, so a container that cannot move live ends it.
        @Override
        String provokeRefusal() {
            incus.launch("live", "m3", "-c", "cluster.evacuate=live-migrate");
            return "(?s)Failed to evacuate instances:.*default/live: Failed to migrate.*";
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 extends Contract {
        OnIncus6(Incus6Cluster cluster) {
            super(cluster);
        }
    }

    @Nested
    @RealPileus
    @RealContainers
    class OnPileus extends Contract {
        OnPileus(PileusCluster cluster) {
            super(cluster);
        }
    }
}
