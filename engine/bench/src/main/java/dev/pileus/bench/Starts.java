package dev.pileus.bench;

import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.bench.Results.Unit;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjIntConsumer;
import java.util.function.ToDoubleFunction;

/// Measures how fast members start and form clusters, their write and read rates in the first
/// minute, and their idle CPU and memory use. Only one product runs at a time.
record Starts(Results results, PrintWriter out) {
    private static final Duration ASKING = Duration.ofSeconds(10);
    private static final Duration SETTLING = Duration.ofSeconds(20);
    private static final Duration IDLE = Duration.ofSeconds(20);

    /// Clock ticks per second, the unit of CPU times in `/proc/PID/stat`.
    private static final double TICKS_PER_SECOND = 100;

    void run(List<MeasuredProduct> products, int rounds) {
        for (var round = 1; round <= rounds; round++) {
            for (var product : products) {
                try {
                    measure(product);
                    out.printf("Starts, round %d: %s%n", round, product.title());
                } catch (IllegalStateException missing) {
                    out.printf("%s is left out: %s%n", product.title(), missing.getMessage());
                }
            }
        }
    }

    private void measure(MeasuredProduct product) {
        try (var cluster = formed(product, 3)) {
            var members = cluster.members();
            results.add(
                    "writes/s after forming",
                    product.title(),
                    Unit.PER_SECOND,
                    perSecond(cluster, members.getFirst(), Starts::write));
            results.add(
                    "reads/s of another member",
                    product.title(),
                    Unit.PER_SECOND,
                    perSecond(
                            cluster,
                            members.getLast(),
                            (client, _) -> client.profiles().get("default", "default")));
            var began = System.nanoTime();
            cluster.startNewcomer("late");
            results.add("a member answers", product.title(), since(began));
            cluster.stopDaemon("late");
            LockSupport.parkNanos(SETTLING.toNanos());
            var before = mean(cluster, Starts::processorSeconds);
            LockSupport.parkNanos(IDLE.toNanos());
            var used = mean(cluster, Starts::processorSeconds) - before;
            results.add(
                    "idle member, of a core",
                    product.title(),
                    Unit.PERCENT,
                    100 * used / IDLE.toSeconds());
            results.add(
                    "memory of a member",
                    product.title(),
                    Unit.MEGABYTES,
                    mean(cluster, Starts::megabytes));
        }
        formed(product, 5).close();
    }

    private RealCluster formed(MeasuredProduct product, int members) {
        var began = System.nanoTime();
        var cluster = product.cluster(members);
        results.add("start and form %d members".formatted(members), product.title(), since(began));
        return cluster;
    }

    /// Returns how many sequential requests per second a member serves.
    ///
    /// @param work sends one request; gets the number of requests sent before
    private static double perSecond(
            RealCluster cluster, PeerMember member, ObjIntConsumer<ServerClient> work) {
        try (var client = ServerClient.open(ClientSettings.unix(cluster.socket(member.name())))) {
            var end = System.nanoTime() + ASKING.toNanos();
            var count = 0;
            while (System.nanoTime() < end) {
                work.accept(client, count++);
            }
            return (double) count / ASKING.toSeconds();
        }
    }

    private static void write(ServerClient client, int number) {
        var config = Map.of("user.count", Integer.toString(number));
        client.profiles().change("default", "default", new ProfileUpdate("", config, Map.of()));
    }

    private static Duration since(long began) {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private static double mean(RealCluster cluster, ToDoubleFunction<PeerMember> measure) {
        return cluster.members().stream()
                .filter(member -> !member.name().equals("late"))
                .mapToDouble(measure)
                .average()
                .orElseThrow();
    }

    private static double processorSeconds(PeerMember member) {
        var fields = read(member, "stat").replaceFirst(".*\\) ", "").split(" ", -1);
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    private static double megabytes(PeerMember member) {
        return read(member, "status")
                .lines()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                .sum();
    }

    private static String read(PeerMember member, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(member.pid()), file));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot look at " + member.name(), e);
        }
    }
}
