package dev.pileus.bench;

import dev.pileus.api.Json;
import dev.pileus.api.MemberUpdate;
import dev.pileus.base.internal.Retry;
import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.bench.Results.Unit;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/// Measures the idle CPU use, the memory and the request rates of three members right after they
/// have formed a cluster. Idling, writes and reads each get a new cluster, one at a time.
///
/// @param period how long each cluster is under load
record Rates(Results results, PrintWriter out, Duration period) {
    static final String WRITES = "8 clients change the same 3 members";
    static final String WRITE_COST = "processor time of one such change";
    static final String READS = "GET /1.0, 1 client";
    static final String PARALLEL_READS = "GET /1.0, 8 clients";
    static final String IDLE = "idle member, of a core";
    static final String FIRST_IDLE = "idle member of a new cluster, of a core";

    private static final int MEMBERS = 3;
    private static final int CLIENTS = 8;

    /// How often the read benchmark alternates between one client and eight. The single client
    /// visits each member twice.
    private static final int TURNS = 2 * MEMBERS;

    void measure(MeasuredProduct product) {
        try (var cluster = product.cluster(MEMBERS)) {
            results.add(FIRST_IDLE, product.title(), Unit.PERCENT, idlePercent(cluster, period));
            results.add(
                    "memory of that member", product.title(), Unit.MEGABYTES, megabytes(cluster));
        }
        try (var cluster = product.cluster(MEMBERS)) {
            writes(product.title(), cluster);
        }
        try (var cluster = product.cluster(MEMBERS)) {
            reads(product.title(), cluster);
            idle(product.title(), cluster);
        }
    }

    private void writes(String title, RealCluster cluster) {
        var socket = cluster.socket(cluster.members().getFirst().name());
        try (var client = ServerClient.open(ClientSettings.unix(socket))) {
            var version = client.server().get().environment().serverVersion();
            out.printf("Measuring %s %s%n", title, version);
            var before = processorSeconds(cluster);
            var load = load(cluster, 0, CLIENTS, period, new MemberEdits(client));
            var used = processorSeconds(cluster) - before;
            results.add(WRITES, title, Unit.PER_SECOND, load.perSecond());
            results.add(WRITE_COST, title, Unit.TIME, used / load.served());
            report(WRITES, load);
        }
    }

    private void reads(String title, RealCluster cluster) {
        Work get = connection -> connection.send("GET", "/1.0", "") == 200;
        var slice = period.dividedBy(2L * TURNS);
        var one = Load.NONE;
        var many = Load.NONE;
        for (var turn = 0; turn < TURNS; turn++) {
            one = one.plus(load(cluster, turn, 1, slice, get));
            many = many.plus(load(cluster, turn, CLIENTS, slice, get));
        }
        results.add(READS, title, Unit.PER_SECOND, one.perSecond());
        results.add(PARALLEL_READS, title, Unit.PER_SECOND, many.perSecond());
        report("GET /1.0", one.plus(many));
    }

    private void idle(String title, RealCluster cluster) {
        Retry.pause(period.dividedBy(6));
        results.add(IDLE, title, Unit.PERCENT, idlePercent(cluster, period.dividedBy(2)));
        results.add("memory after the reads", title, Unit.MEGABYTES, megabytes(cluster));
    }

    private static double megabytes(RealCluster cluster) {
        return cluster.members().stream().mapToDouble(ProcessUsage::megabytes).sum() / MEMBERS;
    }

    private static double idlePercent(RealCluster cluster, Duration time) {
        var before = processorSeconds(cluster);
        var began = System.nanoTime();
        Retry.pause(time);
        var used = (processorSeconds(cluster) - before) / MEMBERS;
        return 100 * used / ((System.nanoTime() - began) / 1e9);
    }

    private void report(String figure, Load load) {
        if (load.refused() > 0) {
            out.printf(
                    "%s: %d requests succeeded; %d failed and do not count%n",
                    figure, load.served(), load.refused());
        }
    }

    /// Runs clients that each repeat the work without a pause, spread evenly over the members.
    ///
    /// @param first the position of the first client's member
    private static Load load(
            RealCluster cluster, int first, int clients, Duration time, Work work) {
        var began = System.nanoTime();
        try (var threads = Executors.newFixedThreadPool(clients)) {
            var running = new ArrayList<Future<Load>>();
            for (var i = 0; i < clients; i++) {
                var socket = cluster.socket(cluster.members().get((first + i) % MEMBERS).name());
                running.add(
                        threads.submit(() -> {
                            try (var connection = new SocketRequests(socket)) {
                                return repeat(work, connection, began + time.toNanos());
                            }
                        }));
            }
            var all = Load.NONE;
            for (var client : running) {
                all = all.plus(client.get());
            }
            return new Load(all.served(), all.refused(), System.nanoTime() - began);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static Load repeat(Work work, SocketRequests connection, long end) throws IOException {
        var served = 0L;
        var refused = 0L;
        while (System.nanoTime() - end < 0) {
            if (work.send(connection)) {
                served++;
            } else {
                refused++;
            }
        }
        return new Load(served, refused, 0);
    }

    private static double processorSeconds(RealCluster cluster) {
        return cluster.members().stream().mapToDouble(ProcessUsage::processorSeconds).sum();
    }

    @FunctionalInterface
    private interface Work {
        /// Sends one request, and returns whether it succeeded.
        boolean send(SocketRequests connection) throws IOException;
    }

    private record Load(long served, long refused, long nanos) {
        static final Load NONE = new Load(0, 0, 0);

        Load plus(Load other) {
            return new Load(served + other.served, refused + other.refused, nanos + other.nanos);
        }

        double perSecond() {
            return served / (nanos / 1e9);
        }
    }

    /// Gives a random member a new description, by `PUT` without an ETag.
    private static final class MemberEdits implements Work {
        private final ServerClient client;
        private final List<String> names;
        private final Map<String, MemberUpdate> current = new ConcurrentHashMap<>();

        MemberEdits(ServerClient client) {
            this.client = client;
            load();
            this.names = List.copyOf(current.keySet());
        }

        private void load() {
            client.members()
                    .list()
                    .forEach(member -> current.put(member.serverName(), member.writable()));
        }

        @Override
        public boolean send(SocketRequests connection) throws IOException {
            var random = ThreadLocalRandom.current();
            var name = names.get(random.nextInt(names.size()));
            var old = Objects.requireNonNull(current.get(name));
            var edit =
                    new MemberUpdate(
                            old.roles(),
                            old.failureDomain(),
                            Long.toHexString(random.nextLong()),
                            old.config(),
                            old.groups());
            var body = Json.mapper().writeValueAsString(edit);
            if (connection.send("PUT", "/1.0/cluster/members/" + name, body) == 200) {
                return true;
            }
            // Reloads the members after a refused edit: a `PUT` must repeat the database roles,
            // which may change after the cluster has formed.
            load();
            return false;
        }
    }
}
