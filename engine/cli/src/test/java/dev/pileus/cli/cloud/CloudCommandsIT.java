package dev.pileus.cli.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.BareHosts;
import dev.pileus.testkit.RealCeph;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.RunningCommand;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// `cloud init` and `cloud join` on bare servers that find each other by multicast.
@RealHosts
class CloudCommandsIT {
    private static final long DISK = 2L << 30;

    @Test
    void losesNothingToAnotherSetupOrADeadServerAndGoesOn() {
        try (var hosts = BareHosts.start(3)) {
            hosts.startEngines();
            var a = hosts.host("srv-a");
            var b = hosts.host("srv-b");
            var c = hosts.host("srv-c");
            var toErase = a.addPartitionedDisk(DISK);
            var toKeep = b.addPartitionedDisk(DISK);

            try (var init = a.spawn("pileus-engine", "cloud", "init")) {
                var passphrase = begin(init);
                joinsAnotherSetupFirst(hosts.admin(), c, init);
                try (var onB = join(b, passphrase);
                        var onC = join(c, passphrase)) {
                    onB.awaitOutput("is connected");
                    onC.awaitOutput("is connected");
                    init.awaitOutput("Found srv-c");
                    init.type("");
                    init.awaitOutput(toKeep + ".*only if erased: Has 2 partitions");
                    answer(init, "Servers to use", "srv-a srv-b srv-c");
                    answer(init, "Driver of the local pool", "btrfs");
                    acceptUntil(init, "Disk of srv-a for the local pool", toErase);
                    answer(init, "Erase it\\?", "yes");
                    acceptUntil(init, "Set failure domains", "no");
                    init.awaitOutput("Erase these disks, and build it");

                    // its join cannot get through, so the power cut always comes in the middle of
                    // it
                    c.run(
                            "nft",
                            "add table inet cut; add chain inet cut out { type filter hook output priority 0; }; add rule inet cut out tcp dport 8443 drop");
                    init.type("yes");
                    onC.awaitOutput("Joining the cluster");
                    c.powerOff();

                    assertThat(init.awaitExit()).isOne();
                    assertThat(init.output())
                            .contains("srv-c: ", "No disk was erased.", "Run the set-up again");
                }
            }
            assertThat(members(a)).containsExactly("srv-a ONLINE", "srv-b ONLINE");
            assertThat(a.incus("cluster", "list-tokens", "-f", "csv").output()).isEmpty();
            assertThat(signatures(a, toErase)).contains("gpt");

            c.powerOn();
            c.awaitDaemon();
            goesOn(a, b, c);

            assertThat(members(a)).containsExactly("srv-a ONLINE", "srv-b ONLINE", "srv-c ONLINE");
            assertThat(signatures(a, toErase)).isEqualTo("btrfs");
            assertThat(signatures(b, toKeep)).contains("gpt");
        }
    }

    @Test
    void buildsAndExtendsAnIncusClusterFromOnePreseed() {
        try (var hosts = BareHosts.start(3)) {
            hosts.startIncus();
            var a = hosts.host("srv-a");
            var two =
                    """
                    initiator: srv-a
                    session_passphrase: four words of mine
                    local_driver: btrfs
                    network: {type: macvlan}
                    systems:
                    - {name: srv-a, uplink: eth0, failure_domain: rack1}
                    - {name: srv-b, uplink: eth0, failure_domain: rack2}
                    """;
            var disk = hosts.host("srv-c").addDisk(DISK);
            var three =
                    two
                            + "- {name: srv-c, uplink: eth0, storage: {local: {path: %s}}}\n"
                                    .formatted(disk);

            runEverywhere("incus", two, List.of(a, hosts.host("srv-b")));
            runEverywhere("incus", three, hosts.servers());

            assertThat(a.incus("config", "get", "core.remote_token_expiry").output())
                    .isEqualTo("1d");
            assertThat(members(a)).containsExactly("srv-a ONLINE", "srv-b ONLINE", "srv-c ONLINE");
            assertThat(a.incus("cluster", "show", "srv-b").output())
                    .contains("failure_domain: rack2");
            assertThat(signatures(hosts.host("srv-c"), disk)).isEqualTo("btrfs");
            a.importBusybox();
            a.incus("launch", "busybox", "c1", "--target", "srv-c").output();
            assertThat(a.incus("exec", "c1", "--", "cat", "/proc/net/dev").output())
                    .contains("eth0");
            assertThat(runEverywhere("incus", three, List.of(a))).contains("Nothing was changed");
        }
    }

    @Test
    @RealCeph
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void buildsCephOnFilteredDisksAndTestsItOnEveryMember() {
        try (var hosts = BareHosts.start(2)) {
            hosts.startEngines();
            var a = hosts.host("srv-a");
            var b = hosts.host("srv-b");
            var osds =
                    hosts.servers().stream()
                            .map(host -> host.addDisk(2 * DISK).replaceFirst(".*/", ""))
                            .toList();
            var preseed =
                    """
                    initiator: srv-a
                    session_passphrase: Example0Example1Example2Example3Example4
                    local_driver: btrfs
                    network: {type: none}
                    systems:
                    - {name: srv-a, storage: {local: {path: %s}}}
                    - {name: srv-b, storage: {local: {path: %s}}}
                    storage:
                      ceph:
                      - find: id == '%s' && block_size >= 512 && removable == false
                        find_min: 2
                    ceph: {cephfs: true}
                    """
                            .formatted(a.addDisk(DISK), b.addDisk(DISK), String.join("|", osds));

            var output = runEverywhere("pileus", preseed, hosts.servers());

            assertThat(output)
                    .containsPattern("srv-a.*test volume")
                    .containsPattern("srv-b.*test volume");
            assertThat(a.run("ceph", "osd", "ls")).hasLineCount(2);
            assertThat(a.run("rbd", "ls", CephAdmin.RBD_POOL)).doesNotContain("pileus-test");
            assertThat(b.run("cat", "/proc/mounts")).contains("storage-pools/remote-fs");
            assertThat(b.run("ceph-conf", "--name", "osd.0", "bluestore_elastic_shared_blobs"))
                    .isEqualTo("false");
        }
    }

    /// Returns the passphrase.
    private static String begin(RunningCommand init) {
        answer(init, "to be a member", "yes");
        return passphrase(init);
    }

    private static String passphrase(RunningCommand init) {
        return init.awaitOutput("type this passphrase:\\s+(\\w+( \\w+){3})\\n").group(1);
    }

    private static void joinsAnotherSetupFirst(
            BareHost admin, BareHost server, RunningCommand init) {
        try (var other = admin.spawn("pileus-engine", "cloud", "init");
                var joiner = join(server, passphrase(other))) {
            other.awaitOutput("Found srv-c");
            init.awaitOutput("srv-c.*has another passphrase");
            joiner.awaitOutput("10.232.0.11 has another passphrase");
            joiner.kill();
        }
    }

    private static void goesOn(BareHost a, BareHost b, BareHost c) {
        try (var init = a.spawn("pileus-engine", "cloud", "init")) {
            var passphrase = begin(init);
            try (var onB = join(b, passphrase);
                    var onC = join(c, passphrase)) {
                init.awaitOutput("Found srv-[bc]");
                init.awaitOutput("Found srv-[bc]");
                init.type("");
                answer(init, "Servers to use", "");
                answer(init, "Go on with the answers", "yes");
                answer(init, "Erase these disks, and build it", "yes");
                assertThat(init.awaitExit()).as("%s", init.output()).isZero();
                assertThat(List.of(onB.awaitExit(), onC.awaitExit())).containsOnly(0);
            }
        }
    }

    private static RunningCommand join(BareHost server, String passphrase) {
        var join = server.spawn("pileus-engine", "cloud", "join");
        answer(join, "Passphrase", passphrase);
        return join;
    }

    private static void answer(RunningCommand command, String question, String answer) {
        command.awaitOutput(question + ".*: ");
        command.type(answer);
    }

    /// Takes the defaults up to a question.
    private static void acceptUntil(RunningCommand init, String question, String answer) {
        while (!init.awaitOutput(".*?\\[default=.*?]: ").group().contains(question)) {
            init.type("");
        }
        init.type(answer);
    }

    /// Returns the output of the first server.
    private static String runEverywhere(String daemon, String preseed, List<BareHost> servers) {
        servers.forEach(server -> server.write("/root/cloud.yaml", preseed));
        var runs =
                servers.stream()
                        .map(server ->
                                server.spawn(
                                        "pileus-engine",
                                        "cloud",
                                        "init",
                                        "--daemon",
                                        daemon,
                                        "--preseed",
                                        "/root/cloud.yaml"))
                        .toList();
        try {
            runs.forEach(run -> assertThat(run.awaitExit()).as("%s", run.output()).isZero());
            return runs.getFirst().output();
        } finally {
            runs.forEach(RunningCommand::close);
        }
    }

    private static List<String> members(BareHost member) {
        return member.incus("cluster", "list", "-f", "csv", "-c", "ns")
                .output()
                .lines()
                .map(line -> line.replace(',', ' '))
                .toList();
    }

    private static String signatures(BareHost server, String disk) {
        return server.run("wipefs", "--noheadings", "--output", "TYPE", disk);
    }
}
