package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.base.Retry;
import dev.pileus.command.InProcessCommand.Result;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.SeparateHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Switches three hosts with systemd off, and starts their cluster from another console.
@RealHosts
@InIsolatedNetwork
class ClusterShutdownIT {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @TempDir private Path directory;
    private int files;

    @Test
    void onIncus() throws Exception {
        switchOffAndOn(BareDaemon.INCUS);
    }

    @Test
    void onLxd() throws Exception {
        switchOffAndOn(BareDaemon.LXD);
    }

    @Test
    void onPileus() throws Exception {
        switchOffAndOn(BareDaemon.ENGINE);
    }

    private void switchOffAndOn(BareDaemon daemon) throws Exception {
        try (var hosts = SeparateHosts.withSystemd(daemon)) {
            launchGuests(hosts.host("srv-a"));
            var evening = console("evening", hosts, daemon);
            saveHostAccess(evening, hosts, daemon);
            var morning = console("morning", hosts, daemon);

            shutDown(evening, hosts);
            assertThat(diagnose(evening, hosts).out())
                    .contains("The cluster is shut down", "new UPS", "No host responds")
                    .doesNotContainIgnoringCase("repair");

            var plan = file();
            var planned =
                    CompletableFuture.supplyAsync(() -> plan(morning, hosts, plan, "startup"));
            powerOn(hosts.servers().reversed());
            planned.join();
            assertThat(running(hosts)).isEmpty();
            assertThat(succeeded(apply(morning, plan)).out()).contains("all 3 instances run again");
            assertAllIsBack(hosts);
            assertThat(diagnose(evening, hosts).status()).isZero();

            killAtEachStep(
                    morning,
                    hosts,
                    "shutdown",
                    "Note what runs: running",
                    "Stop the instances: running",
                    "into maintenance: running",
                    "to power off: running");
            killWhileTheVotersGoOff(evening, hosts);
            startWithoutOneHost(morning, hosts);
        }
    }

    /// `web` needs `db`, which takes a moment to get ready. `db` writes until it is shut down.
    private static void launchGuests(BareHost host) {
        host.incus(
                        "launch",
                        "busybox",
                        "db",
                        "--target=srv-c",
                        "-c",
                        "boot.autostart.priority=9",
                        "-c",
                        "user.pileus.readiness.command=sleep 2")
                .output();
        host.incus("launch", "busybox", "web", "--target=srv-a", "-c", "boot.stop.priority=9")
                .output();
        host.incus("launch", "busybox", "cache", "--target=srv-b", "--ephemeral").output();
        host.incus("init", "busybox", "mail", "--target=srv-b", "-c", "boot.autostart=true")
                .output();
        host.incus("exec", "cache", "--", "sh", "-c", "echo kept >/root/note").output();
        var writer =
                "(while echo row >>/root/rows; do sleep 0.1; done) >/dev/null 2>&1 </dev/null &";
        host.incus("exec", "db", "--", "sh", "-c", writer).output();
    }

    private void shutDown(InProcessCommand console, SeparateHosts hosts) {
        var result = succeeded(apply(console, plan(console, hosts, file(), "shutdown")));

        assertThat(result.out()).contains("It is safe to cut the power");
        assertThat(hosts.servers())
                .noneMatch(BareHost::isOn)
                .map(BareHost::journal)
                .noneMatch(journal -> journal.contains(".service: Stopping timed out"));
    }

    private void killWhileTheVotersGoOff(InProcessCommand console, SeparateHosts hosts)
            throws Exception {
        var run = start(console, plan(console, hosts, file(), "shutdown"), file());
        try {
            await("the first host")
                    .atMost(PATIENCE)
                    .until(() -> !hosts.servers().stream().allMatch(BareHost::isOn));
        } finally {
            run.destroyForcibly().waitFor();
        }

        await("the other hosts")
                .atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(diagnose(console, hosts).out()).contains("No host responds"));
        assertThat(hosts.servers()).noneMatch(BareHost::isOn);
    }

    private static Process start(InProcessCommand console, Path plan, Path log) throws IOException {
        var words = List.of("apply", plan.toString(), "--yes", "--acknowledge", "--again");
        return SeparateCommand.start(
                Objects.requireNonNull(console.directory().getParent()), log, words);
    }

    private static Result diagnose(InProcessCommand console, SeparateHosts hosts) {
        return console.run("diagnose", "--connect=" + address(hosts));
    }

    /// Switches hosts on a few seconds apart. The boot of the first ends only once there is a
    /// quorum.
    private static void powerOn(List<BareHost> hosts) {
        var boots = new ArrayList<CompletableFuture<Void>>();
        for (var host : hosts) {
            boots.add(CompletableFuture.runAsync(host::powerOn, Thread::startVirtualThread));
            Retry.pause(Duration.ofSeconds(5));
        }
        boots.forEach(CompletableFuture::join);
    }

    private void startWithoutOneHost(InProcessCommand console, SeparateHosts hosts)
            throws Exception {
        powerOn(List.of(hosts.host("srv-c"), hosts.host("srv-a")));
        hosts.host("srv-a").awaitDaemon();

        var partial = apply(console, plan(console, hosts, file(), "startup", "--wait=5"));

        assertThat(partial.status()).as("%s", partial).isEqualTo(CommandFailure.FAILED);
        assertThat(partial.out()).contains("Not back yet: srv-b, cache.");
        assertThat(running(hosts)).containsExactly("db", "web");

        hosts.host("srv-b").powerOn();
        killAtEachStep(
                console,
                hosts,
                "startup",
                "Wait for the members: running",
                "End the maintenance: running",
                "Start the instances: running");
        succeeded(apply(console, plan(console, hosts, file(), "startup")));
        assertAllIsBack(hosts);
    }

    /// Applies one plan file again and again, and kills each run once it has printed its line.
    private void killAtEachStep(
            InProcessCommand console, SeparateHosts hosts, String job, String... lines)
            throws Exception {
        var plan = plan(console, hosts, file(), job);
        for (var line : lines) {
            var log = file();
            var run = start(console, plan, log);
            try {
                await(line)
                        .atMost(PATIENCE)
                        .pollInterval(Duration.ofMillis(20))
                        .until(() -> Files.readString(log).contains(line) || !run.isAlive());
                assertThat(log).content().contains(line);
            } finally {
                run.destroyForcibly().waitFor();
            }
        }
    }

    private static void assertAllIsBack(SeparateHosts hosts) {
        var host = hosts.host("srv-a");
        assertThat(host.incus("list", "-f", "csv", "-c", "nsL").output().lines())
                .containsExactly(
                        "cache,RUNNING,srv-b",
                        "db,RUNNING,srv-c",
                        "mail,STOPPED,srv-b",
                        "web,RUNNING,srv-a");
        assertThat(host.incus("cluster", "show", "srv-b").output()).doesNotContain("scheduler");
        assertThat(host.incus("cluster", "list", "-f", "csv").output()).doesNotContain("EVACUATED");
        assertThat(host.incus("profile", "list", "-f", "csv").output()).doesNotContain("pileus");
        assertThat(host.incus("exec", "cache", "--", "cat", "/root/note").output())
                .isEqualTo("kept");
        assertThat(host.incus("config", "show", "cache").output()).contains("ephemeral: true");
        assertThat(startOf("web", host)).isAfter(startOf("db", host).plusSeconds(2));
    }

    private static Instant startOf(String name, BareHost host) {
        var instance =
                Json.mapper().readTree(host.incus("query", "/1.0/instances/" + name).output());
        return Instant.parse(instance.path("last_used_at").asString());
    }

    private static List<String> running(SeparateHosts hosts) {
        return hosts.host("srv-a")
                .incus("list", "-f", "csv", "-c", "ns")
                .output()
                .lines()
                .filter(row -> row.endsWith(",RUNNING"))
                .map(row -> row.replace(",RUNNING", ""))
                .toList();
    }

    private InProcessCommand console(String name, SeparateHosts hosts, BareDaemon daemon) {
        var console = InProcessCommand.in(directory.resolve(name, "pileus"));
        var trust =
                hosts.host("srv-a")
                        .incus(
                                "config",
                                "trust",
                                "add",
                                "--quiet",
                                daemon == BareDaemon.LXD ? "--name=" + name : name);
        var token = trust.output().lines().toList().getLast();
        var checked =
                console.run("plan", "shutdown", "--connect=" + address(hosts), "--token", token);
        assertThat(succeeded(checked).out())
                .contains("3 instances go down", "No host access is saved");
        return console;
    }

    private static void saveHostAccess(
            InProcessCommand console, SeparateHosts hosts, BareDaemon daemon) {
        succeeded(
                console.run(
                        "maintain",
                        "hosts",
                        "--connect=" + address(hosts),
                        "--ssh=" + hosts.destination("{address}"),
                        "--state-dir=" + daemon.directory()));
    }

    private static String address(SeparateHosts hosts) {
        return "https://" + hosts.host("srv-a").address() + ":8443";
    }

    private Path file() {
        return directory.resolve("file-" + ++files);
    }

    private static Path plan(
            InProcessCommand console, SeparateHosts hosts, Path file, String... job) {
        var words =
                Stream.of(
                        List.of("plan"),
                        List.of(job),
                        List.of("--connect=" + address(hosts), "-o", file.toString()));
        succeeded(console.run(words.flatMap(List::stream).toArray(String[]::new)));
        return file;
    }

    private static Result apply(InProcessCommand console, Path plan) {
        return console.run("apply", plan.toString(), "--yes", "--acknowledge", "--reason=new UPS");
    }

    private static Result succeeded(Result result) {
        assertThat(result.status()).as("%s", result).isZero();
        return result;
    }
}
