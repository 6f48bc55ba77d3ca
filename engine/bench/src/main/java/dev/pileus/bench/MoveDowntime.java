package dev.pileus.bench;

import dev.pileus.base.Retry;
import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.DebianTarball;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Measures the downtime of a Debian container while it is moved back and forth between two
/// members' btrfs pools. Both products use `move --refresh`, which is Incus' way with the least
/// downtime. Only one product runs at a time.
record MoveDowntime(Results results, PrintWriter out) {
    private static final String POOL = "fast";
    private static final String GUEST = "debian";
    private static final String PROJECT = "default";

    /// The number of unmeasured warm-up moves: each of the two members is source and target once.
    private static final int WARM_UP_MOVES = 2;

    /// How long the container runs before each move. The Pileus engine rereads files that were
    /// written in the last two seconds, and right after the previous move every file is that new.
    private static final Duration UPTIME = Duration.ofSeconds(3);

    private static final Duration POLL = Duration.ofMillis(2);

    /// The unit of the times in `/proc`.
    private static final Duration TICK = Duration.ofMillis(10);

    /// A shell script that installs a systemd service in the guest, which logs the times of its
    /// starts and stops to `/marks`.
    private static final String SERVICE =
            """
            cat >/etc/systemd/system/marks.service <<'END'
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=sh -c 'date +%%s%%N >>/marks'
            ExecStop=sh -c 'date +%%s%%N >>/marks'
            [Install]
            WantedBy=multi-user.target
            END
            systemctl enable --quiet --now marks\
            """;

    /// The downtime of a container during one move.
    ///
    /// @param stopped from the end of the old init process to the start of the new one
    /// @param service from the stop of a service to its start, which includes shutdown and boot
    private record Downtime(Duration stopped, Duration service) {}

    void run(List<MeasuredProduct> products, int rounds) {
        if (!Files.isReadable(DebianTarball.PATH)) {
            out.println("Moves are left out: run .ci/install-debian-image");
            return;
        }
        for (var product : products.stream().filter(one -> one != MeasuredProduct.LXD).toList()) {
            try (var contender = Contender.start(product)) {
                prepare(contender.cluster());
                measure(contender, rounds);
            } catch (IllegalStateException | CommandFailedException missing) {
                out.printf("%s is left out: %s%n", product.title(), missing.getMessage());
            }
        }
    }

    private static void prepare(RealCluster cluster) {
        for (var member : cluster.members()) {
            cluster.client(
                    "storage", "create", POOL, "btrfs", "size=5GiB", "--target", member.name());
        }
        cluster.client("storage", "create", POOL, "btrfs");
        cluster.client("image", "import", DebianTarball.PATH.toString(), "--alias", GUEST);
        cluster.client("launch", GUEST, GUEST, "-s", POOL, "--target", "m1", "-q");
        afterBoot(cluster, SERVICE);
    }

    private void measure(Contender contender, int rounds) {
        for (var round = -WARM_UP_MOVES; round < rounds; round++) {
            var downtime = move(contender);
            if (round >= 0) {
                results.add("Debian is stopped in a move", contender.title(), downtime.stopped());
                results.add("its service is down", contender.title(), downtime.service());
            }
        }
    }

    private Downtime move(Contender contender) {
        contender.cluster().client("exec", GUEST, "--", "sleep", "" + UPTIME.toSeconds());
        var instances = contender.client().instances();
        var target = instances.get(PROJECT, GUEST).value().location().equals("m1") ? "m2" : "m1";
        var oldInit = process(contender);
        var ended =
                CompletableFuture.supplyAsync(
                        () -> ticksAtEnd(oldInit), Thread::startVirtualThread);
        contender
                .cluster()
                .client("move", GUEST, "--target", target, "--stateless", "--refresh", "-q");
        var stopped = TICK.multipliedBy(ticksAtStart(process(contender)) - ended.join());
        var marks =
                afterBoot(contender.cluster(), "tail -n 2 /marks")
                        .lines()
                        .map(Long::parseLong)
                        .toList();
        var downtime = new Downtime(stopped, Duration.ofNanos(marks.getLast() - marks.getFirst()));
        out.printf(
                "Move to %s: %s: stopped %d ms, service down %d ms%n",
                target, contender.title(), stopped.toMillis(), downtime.service().toMillis());
        return downtime;
    }

    /// Runs a script in the guest once it has booted.
    private static String afterBoot(RealCluster cluster, String script) {
        var wait =
                "until systemctl is-active --quiet multi-user.target 2>/dev/null; do sleep 0.2; done\n";
        return cluster.client("exec", GUEST, "--", "sh", "-ec", wait + script);
    }

    private static Path process(Contender contender) {
        return Path.of("/proc/" + contender.client().instances().state(PROJECT, GUEST).pid());
    }

    /// Waits for a process to end, and returns the host's uptime at that moment, in ticks of 10 ms.
    private static long ticksAtEnd(Path process) {
        Retry.every(POLL).uninterruptibly().until(() -> !Files.exists(process));
        return Long.parseLong(read(Path.of("/proc/uptime")).split(" ", 2)[0].replace(".", ""));
    }

    /// Returns the start time of a process in ticks since boot: `starttime`, the 22nd field of
    /// `/proc/PID/stat`.
    private static long ticksAtStart(Path process) {
        var status = read(process.resolve("stat"));
        return Long.parseLong(status.substring(status.lastIndexOf(')') + 2).split(" ", -1)[19]);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
