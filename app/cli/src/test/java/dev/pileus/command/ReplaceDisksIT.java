package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/// Replaces a member whose new host has a wrong disk, lacks a volume, or holds outdated records.
class ReplaceDisksIT {
    private static final ClusterOptions OPTIONS = ClusterOptions.size(2).inNamespaces();

    @TempDir Path home;

    @Test
    @RealIncus
    void finishesAfterAWrongDiskOnIncus() throws IOException {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            finishesAfterAWrongDisk(cluster);
        }
    }

    @Test
    @RealLxd
    void finishesAfterAWrongDiskOnLxd() throws IOException {
        try (var cluster = LxdCluster.start(OPTIONS)) {
            finishesAfterAWrongDisk(cluster);
        }
    }

    @Test
    @RealPileus
    void finishesAfterAWrongDiskOnOurEngine() throws IOException {
        try (var cluster = PileusCluster.start(OPTIONS)) {
            finishesAfterAWrongDisk(cluster);
        }
    }

    private void finishesAfterAWrongDisk(RealCluster cluster) throws IOException {
        var site = new JoinSite(cluster, home);
        createNamesakes(site);
        loseHost(site);
        if (cluster instanceof IncusCluster) {
            refusesAServerWithItsOwnNamesake(site);
        }
        var record = Path.of(site.folder("m2"), "containers/db/backup.yaml");
        var before = Files.readString(record);
        swapDisks(site);
        site.plan(0, "replace m2 --server " + site.socket("m2"));
        assertThat(site.apply(1)).contains("another instance named db", "Attach the right one");
        assertThat(site.clientAt("m2", "list -f csv")).isEmpty();
        assertThat(site.clientAt("m2", "storage list -f csv")).doesNotContain("files");

        cluster.stopDaemon("m2");
        swapDisks(site);
        cluster.startDaemon("m2");
        assertThat(record).hasContent(before);
        rewriteJournalInFormat1();
        assertThat(site.apply(0)).contains("continues a run");
        assertRightInstanceRuns(site);
    }

    private static void refusesAServerWithItsOwnNamesake(JoinSite site) {
        site.clientAt("m2", "storage create files dir");
        site.clientAt("m2", "init --empty db -s files");
        assertThat(site.plan(4, "replace m2 --server " + site.socket("m2")))
                .contains("db, which is not from the replaced member");
        site.clientAt("m2", "delete db");
        site.clientAt("m2", "storage delete files");
    }

    /// The import needs the cluster, so the wrong disk shows only after the join.
    @Test
    @RealIncus
    void startsNeitherANamesakeNorAnInstanceWithAnEmptyVolume() throws IOException {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            var site = new JoinSite(cluster, home);
            createNamesakes(site);
            cluster.launch("mail", "m2", "-s", "files", "-c", "boot.autostart=true");
            site.client("storage volume create default spool --target m2");
            site.client("storage volume attach default spool mail spool /spool");
            loseHost(site);
            var mail = site.folder("m2") + "/containers/mail";
            Command.of("cp", "-a", mail, site.folder("other") + "/containers").output();
            swapDisks(site);
            var request = "replace m2 --server " + site.socket("m2");
            site.plan(0, request);
            assertThat(site.apply(1))
                    .contains("another instance named db", "Before you change the disk");
            assertThat(site.client("list db -f csv -c s")).isEqualTo("STOPPED");

            // The state directory keeps the empty volume, which is no original.
            restart(cluster, () -> putDatabaseAside(cluster));
            cluster.awaitStatus("m2", MemberStatus.OFFLINE);
            swapDisks(site);
            assertThat(site.plan(0, request)).contains("if this is the empty volume");
            assertThat(site.apply(0)).contains("mail now has boot.autostart=false");
            assertRightInstanceRuns(site);

            reboot(cluster);
            assertThat(site.client("list -f csv -c ns").lines())
                    .containsExactly("db,RUNNING", "mail,STOPPED");
        }
    }

    /// Incus 6 does not rewrite the `backup.yaml` of an instance that it moves while it is stopped.
    @Test
    @RealIncus6
    @RealBtrfs
    void keepsTheMembersSourcesAndTheSettingsOfMovedInstances() {
        try (var cluster = Incus6Cluster.start(OPTIONS)) {
            var site = new JoinSite(cluster, home);
            site.createPools();
            for (var pool : new String[] {"fast", "files"}) {
                site.client("init busybox on%s -s %s --target m1".formatted(pool, pool));
                site.client("config set on%s user.edited=yes".formatted(pool));
                site.client("move on%s --target m2".formatted(pool));
            }
            var before = settings(site);
            loseHost(site);
            site.plan(0, "replace m2 --server " + site.socket("m2"));
            site.apply(0);
            assertThat(settings(site)).isEqualTo(before).contains("user.edited");

            reboot(cluster);
            site.client("start onfast onfiles");
            assertThat(site.client("list -f csv -c nsL").lines())
                    .containsExactly("onfast,RUNNING,m2", "onfiles,RUNNING,m2");
        }
    }

    private static String settings(JoinSite site) {
        return String.join(
                "\n",
                site.client("storage get fast source --target m2"),
                site.client("storage get files source --target m2"),
                site.client("list -f csv -c n,volatile.uuid,user.edited"),
                site.client("config show onfast").replaceAll(" *volatile\\..*\n", ""));
    }

    /// Gives `m2` a running `db`, and puts another instance of that name on the disk `other`.
    private static void createNamesakes(JoinSite site) {
        for (var member : new String[] {"m1", "m2"}) {
            site.client(
                    "storage create files dir source=%s --target %s"
                            .formatted(site.folder(member), member));
        }
        site.client("storage create files dir");
        site.client("init busybox db -s files --target m2 -c user.owner=stranger");
        site.client("config set db boot.autostart=true");
        Command.of("cp", "-aT", site.folder("m2"), site.folder("other")).output();
        site.client("delete db");
        site.cluster().launch("db", "m2", "-s", "files", "-c", "user.owner=us");
        site.cluster().client("exec", "db", "--", "sh", "-c", "echo ours > /note");
    }

    private static void assertRightInstanceRuns(JoinSite site) {
        assertThat(site.client("config get db user.owner")).isEqualTo("us");
        assertThat(site.client("exec db -- busybox cat /note")).isEqualTo("ours");
        assertThat(Path.of(site.folder("m2"), "containers/db/backup.yaml"))
                .content()
                .contains(site.client("config get db volatile.uuid"))
                .doesNotContain("stranger");
    }

    private static void swapDisks(JoinSite site) throws IOException {
        var attached = Path.of(site.folder("m2"));
        var other = Path.of(site.folder("other"));
        var aside = Files.move(attached, attached.resolveSibling("aside"));
        Files.move(other, attached);
        Files.move(aside, other);
    }

    private static void loseHost(JoinSite site) {
        site.cluster().reinstall("m2");
        site.cluster().awaitStatus("m2", MemberStatus.OFFLINE);
    }

    /// Returns once the daemon has started all instances that it starts by itself.
    private static void reboot(RealCluster cluster) {
        restart(cluster, () -> {});
        cluster.awaitOnline();
    }

    private static void restart(RealCluster cluster, Runnable whileOff) {
        cluster.powerOff("m2");
        inStateDirectory(cluster, "umount -l storage-pools/* || true");
        whileOff.run();
        cluster.reconnect("m2");
        cluster.startDaemon("m2");
        cluster.clientAt("m2", "admin", "waitready");
    }

    private static void putDatabaseAside(RealCluster cluster) {
        inStateDirectory(cluster, "mkdir aside && mv database cluster.crt cluster.key aside");
    }

    private static void inStateDirectory(RealCluster cluster, String script) {
        var state = cluster.member("m2").stateDir().toString();
        Command.of("sh", "-ec", "cd \"$0\"; " + script, state).output();
    }

    /// Format 1, that of 0.6.0, lacks the additions of a join and the console's ID.
    private void rewriteJournalInFormat1() throws IOException {
        var joins = home.resolve("pileus/joins").toString();
        var file = Path.of(Command.of("find", joins, "-name", "*.json").output());
        var entry = (ObjectNode) Json.mapper().readTree(file);
        entry.put("version", 1).remove("additions");
        Files.writeString(file, entry.toString());
        Files.delete(Path.of(file + ".owner"));
    }
}
