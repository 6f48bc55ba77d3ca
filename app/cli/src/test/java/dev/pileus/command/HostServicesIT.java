package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackHosts;
import dev.pileus.testkit.RealCeph;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.ServiceHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Verdicts, checks and runs on Incus 7 with a real Ceph and a real OVN that Pileus has not set up.
@RealIncus
@Timeout(1200)
class HostServicesIT {
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir Path home;
    private String target = "";

    @Test
    @RealCeph
    void stopsBeforeTheSecondMemberWhileAnOsdIsMissing() throws Exception {
        try (var ceph = CephCluster.reserve();
                var cluster = IncusCluster.start(options().environment(ceph.environment()));
                var hosts = new ServiceHosts(cluster, ceph.environment());
                var reboots = new LoopbackHosts(cluster)) {
            ceph.startOn(hosts.hostAddress()).run("ceph", "osd", "crush", "rm", "osd.0");
            for (var member : MEMBERS) {
                hosts.run(member, hosts.call("install_osd " + hosts.address(member)));
                cluster.client(
                        "storage",
                        "create",
                        "remote",
                        "ceph",
                        "source=remote",
                        "--target=" + member);
            }
            ceph.run("ceph", "osd", "pool", "create", "remote", "4");
            ceph.run("ceph", "osd", "pool", "ls")
                    .lines()
                    .forEach(pool -> ceph.run("ceph", "osd", "pool", "set", pool, "size", "3"));
            cluster.client("storage", "create", "remote", "ceph");
            connect(cluster);
            expect("maintain verdict m2", 3, "Ceph may run on the members");
            expect("maintain hosts --elsewhere=cehp", 2, "In use: ceph");
            expect("maintain hosts --elsewhere=ceph", 0, "On other hosts: ceph");
            expect("maintain verdict m2", 0, "as an administrator has stated");
            expect("maintain hosts --elsewhere=", 0, "On other hosts: -");
            saveAccess(cluster, hosts);
            eventually("maintain verdict m2", 0, "Ceph can do without osd.2 on m2");

            var running =
                    CompletableFuture.supplyAsync(() ->
                            run(
                                    "maintain reboot m2 m3 --yes --settle=0 --gate-timeout=45 --backup-command=",
                                    "--boot-id-command=" + reboots.bootId(),
                                    "--reboot-command=[ {member} != m2 ] || "
                                            + hosts.call("stop osd")
                                            + "; "
                                            + reboots.reboot()));
            await().atMost(PATIENCE.multipliedBy(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> {
                        ceph.run(
                                "timeout",
                                "30",
                                "rados",
                                "-p",
                                "remote",
                                "put",
                                "probe",
                                "/etc/passwd");
                        return running.isDone();
                    });
            check(
                    running.get(),
                    3,
                    "Ceph: not recovered yet",
                    "osd.2 (root=default,host=m2) is down");
            assertThat(reboots.reboots()).containsExactly("m2");
            expect("maintain verdict m3", 4, "Ceph cannot do without m3");
            assertThat(run("check").out()).contains("CEPH_HOSTS", "host=m2) is down");

            hosts.run("m2", hosts.call("start_osd " + hosts.address("m2")));
            expect("maintain resume --wait", 0, "2 members were rebooted.");

            hasNooutFromTheShutdownToTheStartup(cluster, hosts, ceph);
        }
    }

    /// These hosts share the test's computer, so a stand-in refuses to power them off.
    private void hasNooutFromTheShutdownToTheStartup(
            IncusCluster cluster, ServiceHosts hosts, CephCluster ceph) {
        var standIn =
                "mkdir -p ~/bin; printf '#!/bin/sh\\necho denied; exit 1' >~/bin/systemd-run; chmod +x ~/bin/systemd-run";
        for (var member : MEMBERS) {
            assertThat(hosts.run(member, standIn + "; command -v systemd-run"))
                    .startsWith(cluster.root().toString());
        }

        expect("plan shutdown -o " + home.resolve("down"), 0, "Set noout");
        expect(
                "apply --yes --acknowledge " + home.resolve("down"),
                1,
                "m1, m2, m3 could not be powered off",
                "denied",
                "Do not cut the power yet");
        assertThat(ceph.run("ceph", "osd", "dump")).contains("noout");

        expect("plan startup -o " + home.resolve("up"), 0, "Clear noout");
        expect("apply --yes " + home.resolve("up"), 0, "The cluster is back");
        assertThat(ceph.run("ceph", "osd", "dump")).doesNotContain("noout");
    }

    @Test
    void knowsTheQuorumAndTheGatewaysOfOvn() throws Exception {
        try (var cluster = IncusCluster.start(options());
                var hosts = new ServiceHosts(cluster, Map.of())) {
            hosts.startOvn();
            connect(cluster);
            expect("maintain hosts --elsewhere=ovn", 0);
            expect("maintain verdict m2", 3, "OVN was not asked");
            saveAccess(cluster, hosts);
            eventually(
                    "maintain verdict m2",
                    0,
                    "keeps 2 of 3 database servers",
                    "remain for ovn0: m1, m3");
            assertThat(run("check").out()).doesNotContain("OVN");

            expect("maintain hosts", List.of("--gate-command=echo busy; [ {member} != m2 ]"));
            expect("maintain verdict m2", 4, "does not let m2 go down", "busy");
            expect("maintain verdict m3", 0, "lets m3 go down");
            expect("maintain hosts --gate-command=", 0);

            hosts.run("m3", hosts.call("stop nb sb"));
            eventually(
                    "maintain verdict m2",
                    4,
                    "has 1 of 3 servers and no quorum",
                    hosts.address("m3") + ":6643 is down");
            eventually("maintain verdict m3", 0, "keeps 2 of 3 database servers");
            eventually("check", 1, "OVN_DATABASES", ":6644 is down");
            hosts.run("m3", hosts.call("start_databases"));

            cluster.client("cluster", "role", "add", "m2", "ovn-chassis");
            expect("maintain verdict m2", 4, "no gateway is left for ovn0");
            expect("plan evacuate m2", 0, "no gateway is left for ovn0");
            expect("plan remove m2", 0, "no gateway is left for ovn0");
            eventually("check", 1, "A single gateway for ovn0");
            cluster.client("cluster", "evacuate", "m2", "--force");
            eventually("check", 2, "No gateway for ovn0", "no active chassis");
            cluster.client("cluster", "restore", "m2", "--force");

            hosts.run("m1", hosts.call("stop ovn-controller"));
            assertThat(run("check").out()).contains("ovn-controller on m1 is not connected");

            expect("maintain hosts --by-hand", 0);
            MEMBERS.forEach(member -> hosts.run(member, hosts.call("stop nb sb")));
            expect("check", 2, "OVN is down");
        }
    }

    private static ClusterOptions options() {
        return ClusterOptions.size(3).inNamespaces();
    }

    private void connect(IncusCluster cluster) {
        target = "https://" + cluster.member("m1").hostAndPort();
        expect("maintain hosts", List.of("--token=" + cluster.issueTrustToken("services")));
    }

    private void saveAccess(IncusCluster cluster, ServiceHosts hosts) {
        expect(
                "maintain hosts",
                List.of(
                        "--ssh=" + hosts.destination(),
                        "--state-dir=" + cluster.root() + "/{member}"));
    }

    private void eventually(String line, int status, String... words) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3))
                .pollInSameThread()
                .untilAsserted(() -> expect(line, status, words));
    }

    private void expect(String line, List<String> options) {
        check(run(line, options.toArray(String[]::new)), 0);
    }

    private void expect(String line, int status, String... words) {
        check(run(line), status, words);
    }

    private static void check(InProcessCommand.Result result, int status, String... words) {
        var said = result.out() + result.err();
        assertThat(result.status()).as(said).isEqualTo(status);
        Stream.of(words).forEach(one -> assertThat(said).contains(one));
    }

    private InProcessCommand.Result run(String line, String... options) {
        var words =
                Stream.of(line.split(" "), options, new String[] {"--connect=" + target})
                        .flatMap(Stream::of)
                        .toArray(String[]::new);
        return InProcessCommand.in(home).run(words);
    }
}
