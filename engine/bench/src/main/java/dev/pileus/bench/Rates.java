package dev.pileus.bench;

import dev.pileus.base.Retry;
import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.bench.Results.Unit;
import dev.pileus.bench.WriteLog.Outcome;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Measures the idle CPU use, the memory and the request rates of three members: right after they
/// have formed a cluster, and after minutes of load. For the former, idling, reads and each number
/// of writers get a new cluster, one at a time.
///
/// @param period how long each rate is measured
/// @param warmUp how long the load lasts that precedes the later figures
record Rates(Results results, PrintWriter out, Duration period, Duration warmUp) {
    static final String READS = "GET /1.0, 1 client";
    static final String PARALLEL_READS = "GET /1.0, 8 clients";
    static final String IDLE = "idle member, of a core";
    static final String FIRST_IDLE = "idle member of a new cluster, of a core";

    private static final String WARM = "after load: ";
    private static final int MEMBERS = 3;
    private static final int CLIENTS = 8;
    private static final Work GET = (connection, _) -> connection.send("GET", "/1.0", "") == 200;

    /// How often the read benchmark alternates between one client and eight. The single client
    /// visits each member twice.
    private static final int TURNS = 2 * MEMBERS;

    void measure(MeasuredProduct product) {
        try (var cluster = product.cluster(MEMBERS)) {
            results.add(FIRST_IDLE, product.title(), Unit.PERCENT, idlePercent(cluster, period));
            results.add(
                    "memory of that member", product.title(), Unit.MEGABYTES, megabytes(cluster));
        }
        writes(product);
        try (var cluster = product.cluster(MEMBERS)) {
            reads("", product.title(), cluster);
            idle("", product.title(), cluster);
        }
        warm(product);
    }

    /// Measures one cluster after it has served reads and writes in turn, as a daemon that has run
    /// for weeks has.
    void warm(MeasuredProduct product) {
        try (var cluster = product.cluster(MEMBERS)) {
            var mix = new WriteMix(cluster);
            var slice = warmUp.dividedBy(2L * TURNS);
            for (var turn = 0; turn < TURNS; turn++) {
                load(cluster, turn, CLIENTS, slice, GET);
                load(cluster, turn, CLIENTS, slice, mix::write);
            }
            for (var clients : List.of(1, CLIENTS)) {
                writes(WARM, product.title(), cluster, mix.withNewLog(), clients);
            }
            reads(WARM, product.title(), cluster);
            idle(WARM, product.title(), cluster);
        }
    }

    /// Measures the [WriteMix] with one client and with eight.
    void writes(MeasuredProduct product) {
        for (var clients : List.of(1, CLIENTS)) {
            try (var cluster = product.cluster(MEMBERS)) {
                writes("", product.title(), cluster, new WriteMix(cluster), clients);
            }
        }
    }

    private void writes(
            String stage, String title, RealCluster cluster, WriteMix mix, int clients) {
        var figure = stage + (clients == 1 ? "mixed writes, 1 client" : "mixed writes, 8 clients");
        var before = processorSeconds(cluster);
        var load = Load.NONE;
        for (var turn = 0; turn < MEMBERS; turn++) {
            load = load.plus(load(cluster, turn, clients, period.dividedBy(MEMBERS), mix::write));
        }
        var used = processorSeconds(cluster) - before;
        results.add(figure, title, Unit.PER_SECOND, load.perSecond());
        results.add(figure + ": processor time of one", title, Unit.TIME, used / load.served());
        out.printf(
                "%s, %s: %d confirmed, %d conflicts, %d errors; %d lost despite an ETag, %d missing"
                        + " afterwards%n",
                title,
                figure,
                load.served(),
                mix.log().with(Outcome.CONFLICT).size(),
                load.refused(),
                mix.log().lostDespiteEtag(),
                mix.missing());
        mix.log().firstError().ifPresent(text -> out.println("The first error: " + text));
    }

    private void reads(String stage, String title, RealCluster cluster) {
        var slice = period.dividedBy(2L * TURNS);
        var one = Load.NONE;
        var many = Load.NONE;
        for (var turn = 0; turn < TURNS; turn++) {
            one = one.plus(load(cluster, turn, 1, slice, GET));
            many = many.plus(load(cluster, turn, CLIENTS, slice, GET));
        }
        results.add(stage + READS, title, Unit.PER_SECOND, one.perSecond());
        results.add(stage + PARALLEL_READS, title, Unit.PER_SECOND, many.perSecond());
        report("GET /1.0", one.plus(many));
    }

    private void idle(String stage, String title, RealCluster cluster) {
        Retry.pause(period.dividedBy(6));
        results.add(stage + IDLE, title, Unit.PERCENT, idlePercent(cluster, period.dividedBy(2)));
        results.add(stage + "memory after the reads", title, Unit.MEGABYTES, megabytes(cluster));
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
                var sequence = new Random(first * CLIENTS + i);
                running.add(
                        threads.submit(() -> {
                            try (var connection = new SocketRequests(socket)) {
                                return repeat(work, connection, sequence, began + time.toNanos());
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

    private static Load repeat(Work work, SocketRequests connection, Random sequence, long end)
            throws IOException {
        var served = 0L;
        var refused = 0L;
        while (System.nanoTime() - end < 0) {
            if (work.send(connection, sequence)) {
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
        /// Reads or writes once, and returns whether it succeeded.
        ///
        /// @param sequence the client's random numbers, which are the same in every run
        boolean send(SocketRequests connection, Random sequence) throws IOException;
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
}
