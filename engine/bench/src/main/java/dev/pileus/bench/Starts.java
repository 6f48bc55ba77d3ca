package dev.pileus.bench;

import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;

/// Measures how fast members start and form clusters. Only one product runs at a time.
record Starts(Results results) {
    void measure(MeasuredProduct product) {
        try (var cluster = formed(product, 3)) {
            var began = System.nanoTime();
            cluster.startNewcomer("late");
            results.add("a member answers", product.title(), since(began));
        }
        formed(product, 5).close();
    }

    private RealCluster formed(MeasuredProduct product, int members) {
        var began = System.nanoTime();
        var cluster = product.cluster(members);
        results.add("start and form %d members".formatted(members), product.title(), since(began));
        return cluster;
    }

    private static Duration since(long began) {
        return Duration.ofNanos(System.nanoTime() - began);
    }
}
