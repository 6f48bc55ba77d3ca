package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plants each cause of a failed join on a real server. The plan must name it before a token is
/// made or a disk touched, and the join works once all are mended.
@RealIncus
@RealIncus6
@RealBtrfs
class CheckedJoinIT {
    @TempDir Path home;
    private JoinSite site;
    private RealCluster cluster;
    private String disk;
    private String folder;

    @BeforeEach
    void startServers() {
        cluster = IncusCluster.start(ClusterOptions.size(3).inNamespaces().group("gpu", "m1"));
        site = new JoinSite(cluster, home);
        site.createPools();
        site.createNetwork("uplink", "--type macvlan parent=eth0", "--type macvlan");
        site.createNetwork("lan", "", "ipv4.address=10.77.0.1/24 ipv6.address=none");
        disk = site.disk("m4");
        folder = site.folder("m4");
        cluster.startNewcomer("m4");
    }

    @AfterEach
    void stopServers() {
        cluster.close();
    }

    @Test
    void namesEachFaultBeforeAnyChangeAndThenJoins() throws IOException {
        try (var server = new GateProxy(home.resolve("server"), cluster.socket("m4"))) {
            versionAndDriver();
            disksAndFolders();
            interfaces();
            certificate();
            clockAndRoutes(server);
            namesAndAddresses();
            failsLateAndThenJoins(server);
        }
    }

    private void versionAndDriver() {
        cluster.killDaemon("m4");
        Command.of("rm", "-r", cluster.member("m4").stateDir() + "/database").output();
        restart("sh", "-c", "exec /usr/libexec/incus/incusd \"$@\"");
        refuses("m4", "The server runs Incus 6.0", "m1 runs Incus 7.0");
        restart(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "for tool in /usr/bin/btrfs /usr/sbin/btrfs; do mount --bind /dev/null $tool; done; exec \"$0\" \"$@\"");
        refuses("m4", "lacks the storage driver btrfs");
        restart();
    }

    private void disksAndFolders() {
        refuses("m4 --set pool:fast:source=/dev/sdzz", "has no disk /dev/sdzz");
        Command.of("mkfs.ext4", "-q", disk).output();
        refuses("m4", disk + " holds ext4");
        var mounted =
                site.query("/1.0/storage-pools/fast?target=m1")
                        .at("/config/volatile.initial_source")
                        .asString();
        refuses(
                "m4 --set pool:fast:source.wipe=true --set pool:fast:source=" + mounted,
                mounted + " is in use");
        Command.of("wipefs", "-a", disk).output();

        refuses("m4 --set pool:files:source=" + folder + "/none", "has no " + folder + "/none");
        refuses("m4 --set pool:files:source=" + site.folder("m1"), "holds data");
        refuses("m4 --set pool:flies:source=/srv", "pool:flies:source names no pool");
        var leftover = cluster.member("m4").stateDir() + "/storage-pools/fast";
        Command.of("mkdir", leftover).output();
        refuses("m4", "The folder " + leftover + " is left");
        Command.of("rmdir", leftover).output();
    }

    private void interfaces() {
        refuses("m4 --set network:uplink:parent=", "needs a parent interface", "eth0");
        refuses("m4 --set network:uplink:parent=eno2", "has no interface eno2", "eth0");
        refuses("m4 --set network:lan:bridge.external_interfaces=eth0", "eth0 has an address");
    }

    private void certificate() {
        site.client(
                "config trust add-certificate "
                        + cluster.member("m4").stateDir()
                        + "/server.crt --name former");
        refuses("m4", "under the name former");
        var fingerprint =
                Json.mapper()
                        .readTree(site.clientAt("m4", "query /1.0"))
                        .at("/environment/certificate_fingerprint")
                        .asString();
        site.client("config trust remove " + fingerprint);
    }

    /// All daemons share this machine's clock, so a relay changes the date of the answers.
    private void clockAndRoutes(GateProxy server) {
        server.rewriteAnswers(
                text -> text.replaceFirst("\nDate: .*", "\nDate: Wed, 01 Jan 2020 00:00:00 GMT"));
        refuses("m4", "The clock of the server differs");
        server.rewriteAnswers(text -> text);

        cluster.cutOff("m4");
        refuses("m4", "cannot reach the members at", cluster.member("m2").hostAndPort());
        cluster.reconnect("m4");
        cluster.inside("m4", "nft", "-f", "-")
                .reading(
                        "table ip wall {\nchain in {\ntype filter hook input priority 0; tcp dport 8443 drop\n}\n}\n")
                .output();
        refuses("m4", "m1 cannot reach the server at");
        cluster.inside("m4", "nft", "delete", "table", "ip", "wall").output();
    }

    private void namesAndAddresses() {
        var own = cluster.member("m4");
        site.clientAt("m4", "config set cluster.https_address=" + own.hostAndPort());
        refuses("m4 --address " + own.address().getHost(), "which does not cover");
        site.clientAt("m4", "config unset cluster.https_address");
        refuses("m4 --address 192.0.2.77", "is no address of the server");
        refuses("m2", "A member has the name m2");
        cluster.powerOff("m3");
        cluster.awaitStatus("m3", MemberStatus.OFFLINE);
        refuses("m3", "A member that does not answer has the name m3");
        refuses(
                "m4 --address " + cluster.member("m3").hostAndPort(),
                "The member m3 has the address");
    }

    /// Joins while `m3` is dead.
    private void failsLateAndThenJoins(GateProxy server) {
        Command.of("mkfs.ext4", "-q", disk).output();
        site.clientAt("m4", "storage create default dir");
        var request =
                request("m4 --set pool:fast:source.wipe=true --failure-domain rack-d --group gpu");
        assertThat(site.plan(0, request))
                .contains(
                        "All data on " + disk + " is erased",
                        "holds ext4",
                        "Not checked: the version of m3");
        assertThat(site.pileus(4, "apply --yes " + site.planFile())).contains("--acknowledge");

        var failure =
                site.applyWithBeforeJoin(
                        1,
                        server,
                        () -> site.clientAt("m4", "storage set default user.planted=yes"));
        assertThat(failure).contains("m4 did not join", "user.planted", "the new pool fast stays");
        assertThat(site.trust()).containsExactly("m1", "m2", "m3");
        assertThat(site.clientAt("m4", "storage list -f csv -c n").lines())
                .containsExactly("default", "fast");
        assertThat(site.clientAt("m4", "network list -f csv")).doesNotContain("lan", "uplink");
        assertThat(site.clientAt("m4", "config show")).doesNotContain("https_address");

        assertThat(site.plan(4, request)).contains("Pool default differs");
        site.clientAt("m4", "storage unset default user.planted");
        assertThat(site.plan(0, request)).doesNotContain("erased");
        site.apply(0);
        var member = cluster.clusterMember("m4");
        assertThat(member.failureDomain()).isEqualTo("rack-d");
        assertThat(member.groups()).containsExactly("gpu");
        cluster.launch("first", "m4", "-s", "fast");
        assertThat(site.client("storage get files source --target m4")).isEqualTo(folder);
    }

    private void restart(String... wrapper) {
        cluster.killDaemon("m4");
        cluster.wrapDaemon("m4", wrapper);
        cluster.startDaemon("m4");
    }

    private String request(String rest) {
        return "join --server unix:%s/server --set pool:fast:source=%s --set pool:files:source=%s --set network:uplink:parent=eth0 %s"
                .formatted(home, disk, folder, rest);
    }

    private void refuses(String rest, String... words) {
        var before = state();
        assertThat(site.plan(4, request(rest))).contains(words);
        assertThat(state()).isEqualTo(before);
        assertThat(site.planFile()).doesNotExist();
    }

    private List<Object> state() {
        return List.of(
                site.trust(),
                site.clientAt("m4", "query /1.0/storage-pools"),
                site.clientAt("m4", "config show"),
                Command.of("sh", "-c", "head -c 4M $0 | cksum; ls -A $1", disk, folder).output());
    }
}
