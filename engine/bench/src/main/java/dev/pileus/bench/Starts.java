package dev.pileus.bench;

import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.base.internal.Deadline;
import dev.pileus.base.internal.Retry;
import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.bench.Results.Unit;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.function.ToDoubleFunction;

/// Measures how fast members start and form clusters, the rates of one client that writes and reads
/// a profile, and their memory use. Only one product runs at a time.
record Starts(Results results) {
    private static final Duration ASKING = Duration.ofSeconds(10);
    private static final Duration SETTLING = Duration.ofSeconds(20);

    void measure(MeasuredProduct product) {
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
            Retry.pause(SETTLING);
            results.add(
                    "memory of a member",
                    product.title(),
                    Unit.MEGABYTES,
                    mean(cluster, ProcessUsage::megabytes));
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
            var end = Deadline.in(ASKING);
            var count = 0;
            while (!end.passed()) {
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
}
