package dev.pileus.bench;

import dev.pileus.api.Event;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.EventStream.EventReceiver;
import dev.pileus.client.ServerClient;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Measures how long `pileus backup run` freezes a container that writes to its root and to a
/// volume, beside the stock commands, which take both snapshots at once. The server's own events
/// time both.
record PauseTimes(Results results, int rounds, PrintWriter out) {
    static final String OURS = "Pileus";
    static final String STOCK = "stock commands";

    void run(List<Integer> megabytes) {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            for (var driver : List.of("btrfs", "dir")) {
                int room = 3 * Collections.max(megabytes) + 2000;
                var size = driver.equals("btrfs") ? " size=" + room + "MB" : "";
                client(cluster, "storage create %1$s %1$s --target m1%2$s".formatted(driver, size));
                cluster.client("storage", "create", driver, driver);
                megabytes.forEach(amount -> compare(cluster, driver, amount));
            }
        }
    }

    private void compare(RealCluster cluster, String pool, int megabytes) {
        var workload = DataWorkload.of(cluster, "db").create(pool);
        var volume = pool + " " + workload.volume();
        client(cluster, "config device unset db root size");
        var data = cluster.root().resolve("data");
        Command.of("sh", "-c", "head -c %dMB /dev/urandom >%s".formatted(megabytes, data)).output();
        client(cluster, "file push " + data + " db/data");
        Command.of("sh", "-c", "rm %s; sync".formatted(data)).output();
        workload.startWriting();
        var title = "pause on %s, %d MB".formatted(pool, megabytes);
        var snapshots =
                List.of(
                        "snapshot create db bench",
                        "storage volume snapshot create " + volume + " bench");
        for (int round = 1; round <= rounds; round++) {
            var ours = frozen(cluster, () -> backUp(cluster));
            var stock =
                    frozen(
                            cluster,
                            () -> {
                                client(cluster, "pause db");
                                Contender.inParallel(
                                        2, 2, number -> client(cluster, snapshots.get(number - 1)));
                                client(cluster, "resume db");
                            });
            client(cluster, "snapshot delete db bench");
            client(cluster, "storage volume snapshot delete " + volume + " bench");
            results.add(title, OURS, ours);
            results.add(title, STOCK, stock);
            out.printf(
                    "%s, round %d: %d ms, stock %d ms%n",
                    title, round, ours.toMillis(), stock.toMillis());
        }
        client(cluster, "delete --force db");
        client(cluster, "storage volume delete " + volume);
    }

    private static void backUp(RealCluster cluster) {
        var home = cluster.root().resolve("console");
        Command.of("mkdir", home.toString()).output();
        BackupTimes.backUp(
                home, "unix:" + cluster.socket("m1"), "--max-pause=600", "--compression=none");
        Command.of("rm", "-r", home.toString()).output();
    }

    private static void client(RealCluster cluster, String line) {
        cluster.client(line.split(" ", -1));
    }

    private static Duration frozen(RealCluster cluster, Runnable work) {
        var times = new PauseEvents();
        try (var client = ServerClient.open(ClientSettings.unix(cluster.socket("m1")));
                var _ = client.events(Set.of(Event.LIFECYCLE), times)) {
            await(times.listening);
            work.run();
            return Duration.between(await(times.paused), await(times.resumed));
        }
    }

    private static <T> T await(CompletableFuture<T> event) {
        return event.orTimeout(1, TimeUnit.MINUTES).join();
    }

    /// Receives the times of the first pause and the first resumption.
    private static final class PauseEvents implements EventReceiver {
        final CompletableFuture<Endpoint> listening = new CompletableFuture<>();
        final CompletableFuture<Instant> paused = new CompletableFuture<>();
        final CompletableFuture<Instant> resumed = new CompletableFuture<>();

        @Override
        public void connected(Endpoint endpoint) {
            listening.complete(endpoint);
        }

        @Override
        public void resyncNeeded() {}

        @Override
        public void event(Event event) {
            switch (event.lifecycle().map(Event.Lifecycle::action).orElse("")) {
                case "instance-paused" -> paused.complete(event.timestamp());
                case "instance-resumed" -> resumed.complete(event.timestamp());
                default -> {}
            }
        }

        @Override
        public void lost(ClientException cause) {
            resumed.completeExceptionally(cause);
        }
    }
}
