package dev.pileus.bench;

import dev.pileus.api.MemberRole;
import dev.pileus.base.Retry;
import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Measures how soon a daemon serves again after a clean stop, and how soon a cluster of three
/// takes writes again after its leader was killed. Only one product runs at a time.
record RestartTimes(Results results) {

    private static final int REPEATS = 3;
    private static final Duration SETTLING = Duration.ofSeconds(2);

    void measure(MeasuredProduct product) {
        try (var cluster = product.cluster(3)) {
            var alone = cluster.startNewcomer("alone").name();
            for (var i = 0; i < REPEATS; i++) {
                results.add(
                        "restart of a standalone server", product.title(), restart(cluster, alone));
            }
            cluster.dismiss(alone);
            for (var i = 0; i < REPEATS; i++) {
                results.add(
                        "restart of a member",
                        product.title(),
                        restart(cluster, member(cluster, false)));
            }
            results.add(
                    "first write after the leader is killed", product.title(), failover(cluster));
        }
    }

    /// Returns the time from the start of the process until it is ready and has answered `GET
    /// /1.0`.
    private static Duration restart(RealCluster cluster, String member) {
        Retry.pause(SETTLING);
        cluster.stopDaemon(member);
        var began = System.nanoTime();
        cluster.startDaemon(member);
        repeatUntilServed(cluster.socket(member), "GET", "/1.0", "");
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private static Duration failover(RealCluster cluster) {
        cluster.awaitOnline();
        await(
                "three voters",
                () ->
                        cluster.clusterMembers().stream()
                                .allMatch(member -> member.roles().contains(MemberRole.VOTER)));
        var survivor = cluster.socket(member(cluster, false));
        cluster.killDaemon(member(cluster, true));
        var began = System.nanoTime();
        repeatUntilServed(survivor, "PATCH", "/1.0/projects/default", "{\"description\":\"new\"}");
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private static String member(RealCluster cluster, boolean leader) {
        return cluster.clusterMembers().stream()
                .filter(member -> member.roles().contains(MemberRole.LEADER) == leader)
                .toList()
                .getLast()
                .serverName();
    }

    private static void repeatUntilServed(Path socket, String method, String path, String body) {
        await(
                method + " " + path,
                () -> {
                    try (var connection = new SocketRequests(socket)) {
                        return connection.send(method, path, body) == 200;
                    } catch (IOException notYet) {
                        return false;
                    }
                });
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Retry.every(Duration.ofMillis(20)).within(Duration.ofMinutes(1)).until(condition)) {
            throw new IllegalStateException("timed out waiting for " + what);
        }
    }
}
