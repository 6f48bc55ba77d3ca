package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replaces a member whose host has lost its state directory and kept its disks.
@RealBtrfs
class ReplaceMemberIT {
    @TempDir Path home;

    @Test
    @RealIncus
    void onIncus() throws Exception {
        try (var cluster = IncusCluster.start(ReplaceDrill.options())) {
            replacesInEveryWay(cluster);
        }
    }

    @Test
    @RealPileus
    void onOurEngine() throws Exception {
        try (var cluster = PileusCluster.start(ReplaceDrill.options())) {
            replacesInEveryWay(cluster);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws Exception {
        try (var cluster = LxdCluster.start(ReplaceDrill.options())) {
            replacesInEveryWay(cluster);
        }
    }

    private void replacesInEveryWay(RealCluster cluster) throws Exception {
        var site = new JoinSite(cluster, home);
        var drill = new ReplaceDrill(site);
        fromDisksAndBackup(site, drill);
        try (var toCluster = new GateProxy(home.resolve("cluster"), cluster.socket("m1"));
                var toServer = new GateProxy(home.resolve("server"), cluster.socket("m3"))) {
            var request =
                    "replace m3 --server unix:%1$s/server --connect unix:%1$s/cluster"
                            .formatted(home);
            drill.loseHost();
            site.plan(0, request);
            withKills(site, toCluster, toServer);
            drill.assertWhole();

            drill.loseHost();
            site.plan(0, request);
            afterLateFailure(site, toServer, request);
            drill.assertWhole();
        }
        overTheNetwork(site, drill);
        drill.assertSnapshotsRestore();
    }

    private void fromDisksAndBackup(JoinSite site, ReplaceDrill drill) {
        var cluster = site.cluster();
        var request =
                "replace m3 --server " + site.socket("m3") + " --from " + home.resolve("backups");
        cluster.launch("mail", "m3");
        site.client("init busybox scratch --target m3");
        site.client("storage volume create default spool --target m3");
        site.client("storage volume attach default spool mail spool /spool");
        cluster.client("exec", "mail", "--", "sh", "-c", "echo saved > /spool/letter");
        site.pileus(
                0,
                "backup run --connect " + site.socket("m1") + " --to " + home.resolve("backups"));
        // The backup holds only an earlier instance of this name.
        site.client("delete scratch");
        cluster.launch("scratch", "m3");
        cluster.launch("bereft", "m3", "-s", "files", "-c", "boot.autostart=true");
        site.client("storage volume create default cache --target m3");
        site.client("storage volume attach default cache bereft cache /cache");
        cluster.launch("reader", "m3", "-s", "files");
        site.client("storage volume attach default spool reader spool /spool");
        assertThat(site.plan(4, request)).contains("m3 answers");
        drill.loseHost();

        assertThat(site.plan(4, request + " --set pool:fast:source.wipe=true"))
                .contains("never wiped");
        assertThat(site.plan(4, request + " --set pool:fast:source.recover=true"))
                .contains("names no pool or network");
        var found = stateFolders(cluster);
        if (!(cluster instanceof PileusCluster)) {
            leavesAForeignDiskAlone(site, request);
        }
        assertThat(site.plan(0, request))
                .contains(
                        "Data of 2 instances and 2 volumes will be lost",
                        "scratch comes back from nowhere",
                        "mail comes back from the backup",
                        "onbtrfs comes back from the old disk, pool fast");
        assertThat(stateFolders(cluster)).isEqualTo(found);
        site.apply(0);

        drill.assertWhole();
        assertThat(site.client("exec mail -- busybox cat /spool/letter")).isEqualTo("saved");
        assertThat(site.client("list -f csv -c n")).doesNotContain("scratch");
        assertThat(site.client("exec reader -- busybox cat /spool/letter")).isEqualTo("saved");
        assertThat(site.client("list bereft -f csv -c s")).isEqualTo("STOPPED");
        boolean hasEmptyVolume =
                site.client("storage volume list default -f csv")
                        .contains("Empty: the original was lost");
        assertThat(site.client("config get bereft boot.autostart"))
                .isEqualTo(hasEmptyVolume ? "false" : "true");
        site.client("delete -f mail reader bereft");
        if (hasEmptyVolume) {
            site.client("storage volume delete default cache --target m3");
        }
        site.client("storage volume delete default spool --target m3");
    }

    /// A scan would mount the file system, and add the folders of a pool to it.
    private static void leavesAForeignDiskAlone(JoinSite site, String request) {
        var disk = site.disk("foreign");
        Command.of("mkfs.btrfs", "-q", "-L", "photos", disk).output();
        var start = Command.of("sh", "-c", "head -c 4M $0 | cksum", disk);
        var before = start.output();

        assertThat(site.plan(4, request + " --set pool:fast:source=" + disk))
                .contains(disk + " is not recognised as the old pool fast");
        assertThat(start.output()).isEqualTo(before);
    }

    private static String stateFolders(RealCluster cluster) {
        return Command.of(
                        "find",
                        cluster.member("m3").stateDir().toString(),
                        "-path",
                        "*/storage-pools/*")
                .output();
    }

    /// Kills the console at the request of each step, which is lost or else still reaches its
    /// server.
    private static void withKills(JoinSite site, GateProxy cluster, GateProxy server)
            throws Exception {
        site.killAt(server, "^POST /1.0/projects", false);
        site.killAt(server, "^POST /internal/recover/import", false);
        site.killAt(server, "^GET /1.0/instances/idle", false);
        site.killAt(cluster, "^DELETE /1.0/cluster/members/m3", false);
        site.killAt(cluster, "^POST /1.0/cluster/members", false);
        site.killAt(server, "^PUT /1.0/cluster ", false);
        site.killAt(server, "^GET /1.0/operations/\\S+/wait", false);
        site.killAt(cluster, "^PUT /1.0/cluster/members/m3", true);
        site.killAt(server, "^POST /internal/recover/import", true);
        site.killAt(cluster, "^GET \\S+/volumes/custom/ondir-data", false);

        site.killAt(cluster, "^PUT /1.0/instances/ondir/state", false);
        site.killAt(cluster, "^POST /1.0/networks/lan/forwards", true);
        assertThat(site.apply(0)).contains("continues a run");
        site.apply(3);
    }

    /// Lets the join fail after the token is spent and the pools are compared, which is when LXD
    /// deletes the pools that it has made.
    private static void afterLateFailure(JoinSite site, GateProxy server, String request) {
        assertThat(site.applyWithLateFailure(server, "m3", "files"))
                .contains("m3 did not join", "The token is revoked", "is not finished");
        assertThat(site.trust()).containsExactly("m1", "m2");
        // No instance can start there, and a profile keeps each old pool from being deleted.
        assertThat(site.clientAt("m3", "list --all-projects -f csv")).isEmpty();
        assertThat(site.clientAt("m3", "storage show files")).contains("pileus-keeps-files");
        assertThat(site.plan(4, request.replace("replace", "join")))
                .contains("A replacement of m3 is not finished");

        site.apply(0);
    }

    /// The new host listens at the dead member's address, and the console has no shell.
    private static void overTheNetwork(JoinSite site, ReplaceDrill drill) {
        var cluster = site.cluster();
        var address = cluster.clusterMember("m3").url();
        var connect = " --connect " + cluster.member("m1").address();
        site.pileus(
                0,
                "maintain versions" + connect + " --token " + cluster.issueTrustToken("console"));
        drill.loseHost();
        site.clientAt("m3", "config set core.https_address=" + address.replace("https://", ""));
        var token =
                site.clientAt(
                                "m3",
                                "config trust add "
                                        + (cluster instanceof LxdCluster
                                                ? "--name=console"
                                                : "console"))
                        .lines()
                        .toList()
                        .getLast();
        var request = "replace m3 --server " + address + " --server-token " + token + connect;
        if (cluster instanceof LxdCluster) {
            assertThat(site.plan(4, request)).contains("does not tell the old source", "ssh://");
            assertThat(site.clientAt("m3", "storage list -f csv")).isEmpty();
            site.plan(0, "replace m3 --server " + site.socket("m3"));
        } else {
            if (cluster instanceof IncusCluster) {
                var found = stateFolders(cluster);
                assertThat(site.plan(4, request))
                        .contains("without changing the host", "pool:fast:scan=true");
                assertThat(stateFolders(cluster)).isEqualTo(found);
                request +=
                        " --set pool:default:scan=true --set pool:files:scan=true --set pool:fast:scan=true";
            }
            assertThat(site.plan(0, request))
                    .contains("6 of 6 come back", "Not checked: whether the server reaches");
        }
        assertThat(site.planFile()).content().doesNotContain(token);
        site.apply(0);
        drill.assertWhole();
    }
}
