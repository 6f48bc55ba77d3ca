package dev.pileus.server;

/// Sizes the pool of platform threads that run virtual threads.
final class Carriers {
    private static final String COUNT = "jdk.virtualThreadScheduler.parallelism";

    private Carriers() {}

    /// Gives a single processor a second carrier, unless the user has set their number. With one,
    /// any task that computes or loads classes stops all requests. Must precede the first virtual
    /// thread.
    static void provideAtLeastTwo() {
        if (Runtime.getRuntime().availableProcessors() == 1) {
            System.getProperties().putIfAbsent(COUNT, "2");
        }
    }
}
