package dev.pileus.bench;

import dev.pileus.base.Retry;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;

/// A container whose init writes a megabyte a second, and notes when it starts and ends.
record WritingGuest(RealCluster cluster, String name) {
    /// Works with GNU's tools and with BusyBox, whose `date` has no fractions of a second.
    private static final String INIT =
            """
            #!/bin/sh
            : >/started
            trap 'kill $!; : >/ended; exit' PWR TERM INT
            tool=$(command -v busybox)
            while :; do
                $tool head -c 100000 /dev/urandom >/data/log$((n = (n + 1) % 50)); sleep 0.1
            done &
            wait
            """;

    private static final DateTimeFormatter STAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.n Z");

    void create(String image, String pool, String member) {
        cluster.client("launch", image, name, "-s", pool, "--target", member, "-q");
    }

    /// Puts the data into a local volume of the container's name.
    void attachVolume(String pool, String member) {
        cluster.client("storage", "volume", "create", pool, name, "--target", member);
        cluster.client(
                "config",
                "device",
                "add",
                name,
                "data",
                "disk",
                "pool=" + pool,
                "source=" + name,
                "path=/data");
    }

    /// Writes random data, and restarts the container with the init that keeps writing.
    void startWith(int megabytes) {
        shell(
                """
                $tool mkdir -p /data; $tool head -c %d000000 /dev/urandom >/data/bulk
                printf %%s "$0" >/next; $tool chmod +x /next; $tool mv /next /sbin/init; $tool sync
                """
                        .formatted(megabytes));
        cluster.client("restart", "--force", name);
    }

    /// Returns the time from the end of the last init to the start of this one.
    Duration lastDowntime() {
        if (!Retry.every(Duration.ofMillis(100))
                .within(Duration.ofMinutes(1))
                .until(() -> sinceEnd().isPositive())) {
            throw new IllegalStateException(name + " has not started");
        }
        return sinceEnd();
    }

    private Duration sinceEnd() {
        var times =
                shell("$tool stat -c %y /ended /started")
                        .lines()
                        .map(line -> OffsetDateTime.parse(line, STAT))
                        .toList();
        return Duration.between(times.getFirst(), times.getLast());
    }

    private String shell(String script) {
        return cluster.client(
                "exec",
                name,
                "--",
                "sh",
                "-ec",
                "tool=$(command -v busybox) || :\n" + script,
                INIT);
    }
}
