package dev.pileus.bench;

import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.DebianTarball;
import dev.pileus.testkit.RealCluster;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/// Measures launches and snapshots of Debian on a btrfs pool in a loop file, as the stock client
/// waits for them on the first of three members. Only one product runs at a time.
record BtrfsLaunches(Results results, PrintWriter out) {
    private static final String POOL = "fast";
    private static final String IMAGE = "debian";

    void run(List<MeasuredProduct> products, int rounds) {
        if (!Files.isReadable(DebianTarball.PATH)) {
            out.println("Launches on btrfs are left out: run .ci/install-debian-image");
            return;
        }
        // Skips LXD: the version in Debian 12 has different commands, and is not the product whose
        // speed the engine aims to match.
        for (var product : products.stream().filter(one -> one != MeasuredProduct.LXD).toList()) {
            try (var cluster = product.cluster()) {
                measure(cluster, product.title(), rounds);
            } catch (IllegalStateException | CommandFailedException missing) {
                out.printf("%s is left out: %s%n", product.title(), missing.getMessage());
            }
        }
    }

    private void measure(RealCluster cluster, String title, int rounds) {
        for (var member : cluster.members()) {
            cluster.client(
                    "storage", "create", POOL, "btrfs", "size=5GiB", "--target", member.name());
        }
        cluster.client("storage", "create", POOL, "btrfs");
        cluster.client("image", "import", DebianTarball.PATH.toString(), "--alias", IMAGE);
        var first = cluster.members().getFirst().name();
        // Reports round 0 separately, since it unpacks the image and warms up.
        for (var round = 0; round <= rounds; round++) {
            var name = "debian-" + round;
            var launch = time(cluster, "launch", IMAGE, name, "-s", POOL, "--target", first, "-q");
            awaitBoot(cluster, name);
            var snapshot = time(cluster, "snapshot", "create", name);
            cluster.client("delete", "--force", name);
            if (round == 0) {
                results.add("first launch of Debian on btrfs", title, launch);
            } else {
                results.add("launch Debian on btrfs", title, launch);
                results.add("snapshot it while it runs", title, snapshot);
            }
            out.printf(
                    "btrfs, round %d: %s: launch %d ms, snapshot %d ms%n",
                    round, title, launch.toMillis(), snapshot.toMillis());
        }
    }

    /// Waits until systemd has started its services, which would compete with the snapshot.
    private static void awaitBoot(RealCluster cluster, String name) {
        cluster.client(
                "exec",
                name,
                "--",
                "sh",
                "-c",
                "until systemctl is-active --quiet multi-user.target; do sleep 0.2; done");
    }

    private static Duration time(RealCluster cluster, String... command) {
        var began = System.nanoTime();
        cluster.client(command);
        return Duration.ofNanos(System.nanoTime() - began);
    }
}
