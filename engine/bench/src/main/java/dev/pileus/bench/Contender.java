package dev.pileus.bench;

import dev.pileus.client.Accepted;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerClient;
import dev.pileus.client.Timeouts;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RunningCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;

/// A running cluster of one product, driven through the API on its first member's Unix socket.
final class Contender implements AutoCloseable {
    /// Number of concurrent client commands: the core count of a small machine.
    private static final int HANDS = 2;

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final MeasuredProduct product;
    private final RealCluster cluster;
    private final ServerClient client;
    private final String version;

    private Contender(MeasuredProduct product, RealCluster cluster) {
        this.product = product;
        this.cluster = cluster;
        var socket = cluster.socket(cluster.members().getFirst().name());
        this.client =
                ServerClient.open(
                        ClientSettings.unix(socket).with(Timeouts.DEFAULT.patient(TIMEOUT)));
        this.version = client.server().get().environment().serverVersion();
    }

    /// Forms a cluster of the product.
    ///
    /// @throws IllegalStateException when it cannot run here, saying why
    static Contender start(MeasuredProduct product) {
        return new Contender(product, product.cluster());
    }

    static Contender start(MeasuredProduct product, int members) {
        return new Contender(product, product.cluster(members));
    }

    String title() {
        return "%s %s".formatted(product.title(), version);
    }

    ServerClient client() {
        return client;
    }

    RealCluster cluster() {
        return cluster;
    }

    int size() {
        return cluster.members().size();
    }

    /// Returns the member to evacuate: the last one, which does not receive the requests.
    String memberToEvacuate() {
        return cluster.members().getLast().name();
    }

    /// Launches containers on the member to be evacuated.
    void launch(int count) {
        all(count, number -> cluster.launch(runner(number), memberToEvacuate()));
    }

    /// Deletes the containers started by [#launch].
    void remove(int count) {
        all(count, number -> cluster.client("delete", "-f", runner(number)));
    }

    /// Creates empty, stopped instances, distributed round-robin over the members.
    void define(int count) {
        var members = cluster.members().stream().map(PeerMember::name).toList();
        all(
                count,
                number -> {
                    var name = "idle-%05d".formatted(number);
                    var member = members.get(number % members.size());
                    cluster.client("init", "--empty", name, "--target", member, "-q");
                });
    }

    /// Waits for the request's background operation, if it has one.
    ///
    /// @throws IllegalStateException when it fails
    void finish(Accepted accepted) {
        if (accepted instanceof Accepted.Running running
                && !(client.operations().await(running.operation(), TIMEOUT)
                        instanceof OperationOutcome.Succeeded)) {
            throw new IllegalStateException(
                    "%s: %s failed".formatted(title(), running.operation()));
        }
    }

    /// Runs the console's command line against the cluster, and returns its output with its log.
    String pileus(String... arguments) {
        var words =
                new ArrayList<>(
                        List.of(
                                "env",
                                "PILEUS_LOG=debug",
                                "XDG_CONFIG_HOME=" + cluster.root(),
                                System.getProperty("pileus.door")));
        words.addAll(List.of(arguments));
        words.add("--connect=unix:" + cluster.socket(cluster.members().getFirst().name()));
        try (var command = RunningCommand.start(Command.of(words).in(System.getenv()))) {
            if (command.awaitExit() != 0) {
                throw new IllegalStateException(command.output());
            }
            return command.output();
        }
    }

    private static String runner(int number) {
        return "run-%02d".formatted(number);
    }

    private static void all(int count, IntConsumer deed) {
        inParallel(HANDS, count, deed);
    }

    /// Runs a task for the numbers from 1 to `count`, and waits for all of them.
    static void inParallel(int threads, int count, IntConsumer deed) {
        try (var hands = Executors.newFixedThreadPool(threads)) {
            List<Future<?>> deeds = new ArrayList<>();
            for (int i = 1; i <= count; i++) {
                var number = i;
                deeds.add(hands.submit(() -> deed.accept(number)));
            }
            for (var each : deeds) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        client.close();
        cluster.close();
    }

    /// The products that can be benchmarked.
    enum MeasuredProduct {
        PILEUS("Pileus"),
        INCUS("Incus"),
        /// Only measured by `--downtime`, unless it is named.
        INCUS6("Incus"),
        /// LXD, whose benchmark cluster has two members instead of three; more would not change
        /// what is measured.
        LXD("LXD");

        private final String title;

        MeasuredProduct(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }

        /// Forms a cluster of the product's default size.
        ///
        /// @throws IllegalStateException when it cannot run here, saying why
        RealCluster cluster() {
            return cluster(this == LXD ? 2 : 3);
        }

        /// Starts the given number of members and forms a cluster of them.
        ///
        /// @throws IllegalStateException when the product cannot run here, saying why
        RealCluster cluster(int members) {
            var options = ClusterOptions.size(members);
            return switch (this) {
                case PILEUS -> PileusCluster.start(options);
                case INCUS -> IncusCluster.startNewest(options);
                case INCUS6 -> Incus6Cluster.start(options);
                case LXD -> LxdCluster.start(options);
            };
        }
    }
}
