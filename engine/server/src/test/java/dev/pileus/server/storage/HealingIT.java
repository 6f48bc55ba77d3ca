package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCeph;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Heals members of a cluster on a real Ceph. Each test restores the member that it has lost.
@RealPileus
@RealContainers
@RealCeph
class HealingIT {
    /// Counts its boots. Keeps creating and deleting files, and appends a line to `/root/log` and
    /// to `/data/BOOT` as soon as the previous one is on disk. Holds a file of `/data` open, so
    /// that it cannot end without an answer from that volume.
    private static final String INIT =
            """
            #!/bin/sh
            trap 'exit 0' PWR TERM INT
            echo boot >>/root/boots
            sync /sbin/init /root/boots
            boot=$(wc -l </root/boots)
            exec 3>/data/open$boot
            sleep 3600 &
            n=0
            while sleep 0.2; do
                n=$((n + 1))
                cp /bin/busybox /root/file$((n % 5))
                rm -f /root/file$(((n + 2) % 5))
                echo "$boot $n" >>/data/$boot
                sync /data/$boot
                echo "$boot $n" >>/root/log
                sync /root/log
            done
            wait
            """;

    private static CephCluster ceph;
    private static PileusCluster cluster;

    @BeforeAll
    static void form() {
        ceph = CephCluster.reserve();
        cluster =
                PileusCluster.start(
                        ClusterOptions.size(3).inNamespaces().environment(ceph.environment()));
        ceph.startOn(cluster.hostAddress()).createFileSystem("files");
        for (var member : cluster.members()) {
            cluster.incus("storage", "create", "remote", "ceph", "--target", member.name());
            cluster.incus(
                    "storage",
                    "create",
                    "fs",
                    "cephfs",
                    "source=files/pool",
                    "--target",
                    member.name());
        }
        cluster.incus(
                "storage", "create", "remote", "ceph", "ceph.osd.pg_num=4", "volume.size=64MiB");
        cluster.incus("storage", "create", "fs", "cephfs");
    }

    @AfterAll
    static void erase() {
        try {
            if (cluster != null) {
                cluster.close();
            }
        } finally {
            ceph.close();
        }
    }

    @Test
    void restartsTheInstanceOfAMemberThatLostPower(@TempDir Path folder) throws IOException {
        launchWriter("c1", "m3", "remote", folder);
        incus(
                "launch",
                "busybox",
                "pinned",
                "-s",
                "remote",
                "--target",
                "m3",
                "-c",
                "cluster.evacuate=stop");
        incus("storage", "volume", "create", "remote", "idle", "--target", "m3");
        var written = durableLines("m3", "c1");

        cluster.powerOff("m3");
        var home = heal("c1", "m3");

        assertThat(lines(home, "c1", "log")).containsAll(written);
        patiently()
                .untilAsserted(() ->
                        assertThat(incus("query", "/1.0/warnings?recursion=1"))
                                .contains("pinned has cluster.evacuate=stop"));
        incus("move", "pinned", "--target", "m2");
        incus("start", "pinned");
        incus("storage", "volume", "snapshot", "create", "remote", "idle");
        incus("storage", "volume", "delete", "remote", "idle");

        cluster.reconnect("m3");
        cluster.startDaemon("m3");
        restoreAndCheck("c1", "m3", home, folder);
    }

    @Test
    void fencesAMemberThatIsOnlyCutOff(@TempDir Path folder) throws IOException {
        launchWriter("c2", "m1", "fs", folder);
        var client = processes("ceph-fuse", "m1", "storage-pools/fs").findFirst().orElseThrow();

        cluster.cutOff("m1");
        var written = durableLines("m1", "c2");
        var home = heal("c2", "m1");

        assertThat(hasContainer("m1", "c2")).isTrue();
        var shared = incus("exec", "c2", "--", "cat", "/data/1");
        durableLines(home, "c2");
        assertThat(incus("exec", "c2", "--", "cat", "/data/1")).isEqualTo(shared);
        assertThat(lines(home, "c2", "log")).containsAll(written);

        // A blocklisted ceph-fuse may never answer again, unless m1 has already replaced it.
        Command.of("kill", "-STOP", Long.toString(client.pid())).run();
        try {
            cluster.reconnect("m1");
            restoreAndCheck("c2", "m1", home, folder);
        } finally {
            client.destroyForcibly();
        }
    }

    private static void launchWriter(String name, String member, String dataPool, Path folder)
            throws IOException {
        var init = Files.writeString(folder.resolve("init"), INIT);
        incus("storage", "volume", "create", dataPool, name + "-data");
        incus("create", "busybox", name, "-s", "remote", "--target", member);
        incus("storage", "volume", "attach", dataPool, name + "-data", name, "data", "/data");
        incus("file", "push", "--mode=0755", init.toString(), name + "/sbin/init");
        incus("start", name);
        patiently().until(() -> !lines(member, name, "log").isEmpty());
    }

    /// Has the instance healed, and returns the member on which it has booted again.
    private static String heal(String name, String lost) {
        patiently().untilAsserted(() -> incus("config", "set", "cluster.healing_threshold=11"));
        patiently().until(() -> !location(name).equals(lost));
        var home = location(name);
        patiently()
                .until(() ->
                        lines(home, name, "log").stream().anyMatch(line -> line.startsWith("2 ")));
        incus("config", "unset", "cluster.healing_threshold");
        return home;
    }

    private static void restoreAndCheck(String name, String member, String home, Path folder)
            throws IOException {
        var stale = cluster.member(member).stateDir() + "/storage-pools/remote/";
        patiently()
                .until(() ->
                        !hasContainer(member, name)
                                && !Files.readString(Path.of("/proc/self/mounts")).contains(stale));
        assertThat(lines(home, name, "boots")).hasSize(2);

        patiently()
                .untilAsserted(() ->
                        assertThat(incus("cluster", "show", member))
                                .doesNotContain("No heartbeat"));
        cluster.clientAt(member, "cluster", "restore", member, "--force");
        assertThat(location(name)).isEqualTo(member);
        patiently()
                .until(() ->
                        lines(member, name, "log").stream()
                                .anyMatch(line -> line.startsWith("3 ")));
        assertThat(lines(member, name, "boots")).hasSize(3);
        assertThat(lines(member, name, "log").stream().map(line -> line.substring(0, 1)).toList())
                .isSorted();

        // the move unmounts the file system
        incus("stop", name);
        incus("move", name, "--target", home);
        var image = folder.resolve("root.img").toString();
        ceph.run("rbd", "export", "remote/container_" + name, image);
        var check = Command.of("e2fsck", "-f", "-n", image).run();
        assertThat(check.exitCode()).as(check.output()).isZero();
    }

    /// Waits until the instance has written more, and returns the lines that were on disk by then.
    private static List<String> durableLines(String member, String name) throws IOException {
        var before = lines(member, name, "log");
        patiently().until(() -> lines(member, name, "log").size() > before.size() + 10);
        var after = lines(member, name, "log");
        return after.subList(0, after.size() - 2);
    }

    /// Reads a file through a member's mount, which needs neither its daemon nor a quorum.
    private static List<String> lines(String member, String name, String file) throws IOException {
        return Files.readAllLines(
                cluster.member(member)
                        .stateDir()
                        .resolve(
                                "storage-pools/remote/containers/"
                                        + name
                                        + "/rootfs/root/"
                                        + file));
    }

    private static boolean hasContainer(String member, String name) {
        return processes("[lxc monitor] ", member, " " + name).findAny().isPresent();
    }

    private static Stream<ProcessHandle> processes(String program, String member, String lastWord) {
        var own = " " + cluster.member(member).stateDir() + "/";
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    var line = commandLine(process);
                    return line.startsWith(program)
                            && line.contains(own)
                            && line.endsWith(lastWord);
                });
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid(), "cmdline"))
                    .replace('\0', ' ')
                    .strip();
        } catch (IOException ended) {
            return "";
        }
    }

    private static String location(String name) {
        return incus("list", name, "-f", "csv", "-c", "L");
    }

    /// Runs the client on the member that no test loses.
    private static String incus(String... arguments) {
        return cluster.clientAt("m2", arguments);
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsMatching(
                        e -> e instanceof IOException || e instanceof CommandFailedException);
    }
}
