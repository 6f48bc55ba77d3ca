package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.BareHosts;
import dev.pileus.testkit.RealHosts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The packaged units on a host with systemd.
@RealHosts
class SystemdIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// An init that takes a moment to shut down, and then records that it has.
    private static final String INIT =
            """
            #!/bin/sh
            trap 'sleep 2; echo clean >>/shutdowns; exit' PWR
            while true; do sleep 3600 & wait $!; done
            """;

    private static BareHosts hosts;
    private static BareHost host;

    @BeforeAll
    static void start() {
        hosts = BareHosts.start(1);
        host = hosts.host("srv-a");
        host.startEngine();
        incus("storage create local dir");
        incus(
                "network create br0 ipv4.address=10.9.0.1/24 ipv4.nat=true ipv4.routing=false ipv6.address=none");
        incus("network forward create br0 10.9.1.1 target_address=10.9.0.5");
        incus(
                "network create fan0 bridge.mode=fan fan.underlay_subnet="
                        + host.address().replaceFirst("\\d+$", "0/24"));
        host.importBusybox();
        incus("create busybox c1 -s local -n br0");
        incus("file delete c1/sbin/init");
        host.incus("file", "push", "--mode=0755", "-", "c1/sbin/init").reading(INIT).output();
        incus("start c1");
    }

    @AfterAll
    static void stop() {
        hosts.close();
    }

    @Test
    void aRestartKeepsTheContainersAndReturnsWhenTheDaemonAnswers() {
        var pid = incus("list c1 -f csv -c p");

        host.run("systemctl", "restart", "pileus-engine", "pileus-containers");

        assertThat(host.socket()).exists();
        assertThat(incus("list c1 -f csv -c p")).isNotEmpty().isEqualTo(pid);
    }

    @Test
    void aRebootWithoutTheDaemonShutsDownEvenAFrozenContainer() {
        host.incus("file", "push", "-", "c1/shutdowns").reading("").output();
        incus("pause c1");
        host.run("systemctl", "stop", "pileus-engine");

        host.reboot();

        awaitRunning();
        assertThat(incus("file pull c1/shutdowns -")).isEqualTo("clean");
        assertThat(host.journal())
                .contains("Stopping container c1")
                .doesNotContain("Control process exited", "ordering cycle");
    }

    @Test
    void containersStopBeforeRemoteMountsAndCephAndWaitForTheirDiskAtBoot() {
        host.write(
                "/run/systemd/system/ceph-mon@a.service.d/test.conf",
                "[Service]\nExecStart=\nExecStart=+sleep infinity\n");
        host.run("systemctl", "start", "ceph-mon@a");
        host.run("mount", "--mkdir", "-t", "tmpfs", "-o", "_netdev", "none", "/run/remote");
        incus("config device add c1 remote disk source=/run/remote path=/mnt");

        host.reboot();

        await().atMost(TIMEOUT).until(() -> host.journal().contains("/c1 yet"));
        host.run("mkdir", "/run/remote");
        awaitRunning();
        incus("config device remove c1 remote");
        assertThat(host.run("journalctl", "--boot=-1", "--output=cat"))
                .containsSubsequence(
                        "Stopped pileus-engine",
                        "Stopped pileus-containers",
                        "Unmounting run-remote.mount",
                        "Stopping ceph-mon@a");
    }

    @Test
    void firewallRulesReturnAfterAReloadAlsoWithoutARunningDaemon() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(host.run("nft", "list", "tables")).hasLineCount(3));
        var rules = rules();

        host.run("nft", "flush ruleset");
        await().atMost(TIMEOUT).until(SystemdIT::rules, rules::equals);

        host.run("nft", "flush ruleset; add table inet pileus_br0");
        await().atMost(TIMEOUT).until(SystemdIT::rules, rules::equals);

        host.run("systemctl", "stop", "pileus-engine");
        host.run("nft", "flush ruleset");
        host.run("systemctl", "start", "pileus-engine");
        await().atMost(TIMEOUT).until(SystemdIT::rules, rules::equals);
    }

    private static List<String> rules() {
        return host.run("nft", "list", "ruleset").lines().sorted().toList();
    }

    private static void awaitRunning() {
        await().atMost(TIMEOUT).until(() -> incus("list c1 -f csv -c s"), "RUNNING"::equals);
    }

    private static String incus(String line) {
        return host.incus(line.split(" ", -1)).output();
    }
}
