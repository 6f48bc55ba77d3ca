package dev.pileus.command;

import static dev.pileus.command.SavedClusters.awaitBoot;
import static dev.pileus.command.SavedClusters.instance;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.SshBastion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Copies, refreshes and moves the container `web` from the real cluster `a` to `b`.
@Timeout(500)
class CopyCommandIT {
    private static final ClusterOptions ONE = ClusterOptions.size(1);

    @TempDir private Path home;
    @TempDir private Path archives;
    private String mac = "";

    @Nested
    @RealIncus
    class FromIncus {
        @Test
        void copiesDirectly() throws Exception {
            try (var a = IncusCluster.start(ONE);
                    var b = IncusCluster.start(ClusterOptions.size(2))) {
                prepare(a, b);
                a.client("storage", "volume", "create", "default", "data");
                a.client("storage", "volume", "attach", "default", "data", "web", "data", "/mnt");
                assertThat(copy(4, "--mode=pull", "--acknowledge")).contains("Only archives take");
                checkMarks();
                copy(0, "--name=standby", "--member=m2");
                copy(0, "--name=standby", "--refresh");
                assertThat(instance(b, "standby").location()).isEqualTo("m2");
                assertThat(copy(4, "--member=m2")).contains("already has a volume default/data");
                checkIncrementalRefresh(a, b);
                assertThat(instance(b, "spare").location()).isEqualTo("m2");
                a.client("config", "device", "remove", "web", "data");
                checkWayBack(a, b);
                checkFailedMoves(a, b);
                checkMove(a, b);

                a.launch("web", "m1");
                b.killDaemon("m2");
                assertThat(copy(4, "--name=late", "--member=m2")).contains("m2");
                b.killDaemon("m1");
                assertThat(copy(1, "--name=late")).contains("b cannot be opened");
            }
        }

        @Test
        void relaysBetweenSeparateNetworks() throws Exception {
            try (var a = IncusCluster.start(ONE.inNamespaces());
                    var b = IncusCluster.start(ONE.inNamespaces());
                    var bastion = new SshBastion(a)) {
                prepare(a, b, "--via=ssh://" + SshBastion.HOST);
                assertThat(copy(1, "--mode=pull", "--acknowledge"))
                        .contains("could not connect", "b:web does not exist")
                        .doesNotContainPattern("secret=\\w");
                assertThat(incremental(0)).containsSubsequence(": Pull", ": Push", ": Relay");
                assertThat(copy(4, "--name=spare", "--refresh", "--mode=relay"))
                        .contains("may lack ACLs");
                assertThat(incremental(0)).contains(": Relay");

                var data = slowDown(a);
                assertThat(
                                interrupted(
                                        a,
                                        Kind.MOVE,
                                        Mode.RELAY,
                                        "· \\d\\S* M",
                                        _ -> bastion.killTunnels()))
                        .contains("started again", "b:web does not exist");
                assertThat(
                                interrupted(
                                        a,
                                        Kind.MOVE,
                                        Mode.RELAY,
                                        "· \\d\\S* M",
                                        cancel -> cancel.set(true)))
                        .contains("You have stopped", "started again", "b:web does not exist");
                assertThat(
                                interrupted(
                                        a,
                                        Kind.REFRESH,
                                        Mode.RELAY,
                                        "· \\d\\S* M",
                                        cancel -> cancel.set(true)))
                        .contains("b:spare and its volumes are as they were");
                assertThat(
                                interrupted(
                                        a,
                                        Kind.INCREMENTAL,
                                        Mode.RELAY,
                                        "· \\d\\S* M",
                                        cancel -> cancel.set(true)))
                        .contains("partly overwritten");
                a.client("storage", "unset", "default", "rsync.bwlimit");
                incremental(0);
                checkMove(a, b);
                b.client("file", "pull", "web/big", home.resolve("arrived").toString());
                assertThat(Files.mismatch(data, home.resolve("arrived"))).isEqualTo(-1);
            }
        }
    }

    @Nested
    @RealIncus6
    class FromIncus6 {
        @Test
        void copiesToIncus7() throws Exception {
            try (var a = Incus6Cluster.start(ONE);
                    var b = IncusCluster.start(ONE)) {
                prepare(a, b);
                checkIncrementalRefresh(a, b);
                checkMove(a, b);

                a.launch(
                        "web",
                        "m1",
                        "-c",
                        "security.privileged=false",
                        "-c",
                        "security.idmap.isolated=true");
                awaitBoot(a);
                copy(0, "--move", "--acknowledge", "--name=mapped");
                assertThat(
                                b.client(
                                                "exec", "mapped", "--", "busybox", "stat", "-c",
                                                "%u", "/bin")
                                        .strip())
                        .isEqualTo("0");
            }
        }
    }

    @Nested
    @RealPileus
    class ToEngine {
        @Test
        void copiesFromAnEngineAndFromIncus() throws Exception {
            try (var b = PileusCluster.start(ONE)) {
                try (var a = PileusCluster.start(ONE)) {
                    prepare(a, b);
                    checkIncrementalRefresh(a, b);
                    checkWayBack(a, b);
                    checkMove(a, b);
                }
                b.client("delete", "--force", "web", "spare");
                try (var a = IncusCluster.start(ONE)) {
                    checkArchive(a, b);
                }
            }
        }
    }

    @Nested
    @RealLxd
    class FromLxd {
        @Test
        void copiesToLxdAndOnToIncus() throws Exception {
            try (var a = LxdCluster.start(ONE)) {
                try (var b = LxdCluster.start(ONE)) {
                    prepare(a, b);
                    checkIncrementalRefresh(a, b);
                    checkWayBack(a, b);
                    checkMove(a, b);
                }
                try (var b = IncusCluster.start(ONE)) {
                    checkArchive(a, b);
                }
            }
        }
    }

    private void checkMarks() throws IOException {
        assertThat(
                        new SavedClusters(home, archives)
                                .run(4, "copy", "web", "--connect=a", "--to=a", "--name=x"))
                .contains("same cluster");
        assertThat(copy(4, "--name=..")).contains("letters");
        for (var name : List.of("a", "b")) {
            ConnectionBook.in(home).mark(name, new ConnectionMark(Purpose.TEST, true));
            assertThat(copy(4, "--production")).contains("read-only");
            ConnectionBook.in(home).mark(name, new ConnectionMark(Purpose.PRODUCTION, false));
            assertThat(copy(4)).contains("--production", "I mean " + name);
            copy(0, "--dry-run");
            ConnectionBook.in(home).mark(name, ConnectionMark.NONE);
        }
    }

    private void checkIncrementalRefresh(RealCluster a, RealCluster b) throws IOException {
        b.client(
                "project",
                "create",
                "dr",
                "-c",
                "features.profiles=false",
                "-c",
                "features.storage.volumes=false");
        copy(0, "--target-project=dr", "--refresh", "--incremental");
        assertThat(b.client("list", "--project=dr", "--format=csv")).contains("web,STOPPED");
        assertThat(incremental(0)).contains(": Pull").doesNotContain(": Relay");
        assertThat(instance(b, "spare").config()).doesNotContainValue(mac);
        assertThat(copy(4, "--name=spare")).contains("already in use");

        write(a, "the second");
        a.client("config", "set", "web", "user.note=new");
        snapshot(a, "web", "s2");
        snapshot(b, "spare", "own");
        assertThat(incremental(4)).contains("may be deleted: own.");
        assertThat(incremental(0, "--mode=push", "--acknowledge"))
                .contains("does not have them: own.");
        assertThat(content(b, "spare")).isEqualTo("the second");
        assertThat(instance(b, "spare").config()).containsEntry("user.note", "new");
        assertThat(b.client("query", "/1.0/instances/spare/snapshots"))
                .contains("s1", "s2")
                .doesNotContain("own");
        a.client("query", "--wait", "-X", "DELETE", "/1.0/instances/web/snapshots/s2");
        assertThat(incremental(0)).contains("does not have them: s2.");

        b.client("start", "spare");
        assertThat(incremental(4, "--acknowledge")).contains("must be stopped");
        b.client("stop", "--force", "spare");
        assertThat(incremental(4)).contains("has run since", "--acknowledge");
        incremental(0, "--acknowledge", "--mode=relay");
        assertThat(incremental(0, "--dry-run")).doesNotContain("has run since");
    }

    /// Fails over to `b` twice, and returns by a refresh and by a move.
    private void checkWayBack(RealCluster a, RealCluster b) throws IOException {
        copy(0, "--refresh");
        assertThat(back(4, "--refresh", "--acknowledge")).contains("must be stopped");
        a.client("stop", "--force", "web");
        snapshot(a, "web", "late");
        b.client("start", "web");
        write(b, "written on the standby");
        b.client("stop", "--force", "web");

        assertThat(back(4, "--refresh")).contains("will be lost", "deleted: late", "--acknowledge");
        back(0, "--refresh", "--acknowledge");
        assertThat(content(a, "web")).isEqualTo("written on the standby");
        assertThat(instance(a, "web").config()).containsValue(mac);
        a.client("start", "web");
        a.client("stop", "--force", "web");
        assertThat(back(4, "--refresh")).contains("has run since");
        copy(0, "--refresh", "--acknowledge");

        b.client("start", "web");
        write(b, "moved back");
        awaitBoot(b);
        mac = instance(b, "web").volatileKey("volatile.eth0.hwaddr");
        assertThat(back(0, "--move", "--acknowledge")).contains("will now replace it");
        assertThat(a.client("list", "-c", "ns", "-f", "csv")).isEqualTo("web,RUNNING");
        assertThat(content(a, "web")).isEqualTo("moved back");
        assertThat(instance(a, "web").config()).doesNotContainKeys(PauseMark.KEY, "boot.autostart");
        assertThat(b.client("list", "-c", "n", "-f", "csv")).doesNotContain("web");
    }

    private String back(int status, String... options) {
        var words =
                new ArrayList<>(
                        List.of(
                                "copy",
                                "web",
                                "--connect=b",
                                "--to=a",
                                "--yes",
                                "--temp-dir=" + archives));
        words.addAll(List.of(options));
        return new SavedClusters(home, archives).run(status, words.toArray(String[]::new));
    }

    private void checkFailedMoves(RealCluster a, RealCluster b) throws Exception {
        assertThat(
                        interrupted(
                                a,
                                Kind.MOVE,
                                Mode.AUTO,
                                "Delete",
                                _ -> {
                                    a.client("start", "web");
                                    a.client("stop", "--force", "web");
                                }))
                .contains("started or changed meanwhile", "started again", "b:web remains");
        assertThat(instance(b, "web").isUp()).isFalse();
        assertThat(instance(b, "web").config()).containsEntry("boot.autostart", "false");
        b.client("delete", "web");

        slowDown(a);
        for (var mode : List.of(Mode.PULL, Mode.PUSH)) {
            assertThat(interrupted(a, Kind.MOVE, mode, "· web", cancel -> cancel.set(true)))
                    .contains("You have stopped", "started again", "b:web does not exist");
        }
        a.client("storage", "unset", "default", "rsync.bwlimit");
    }

    private void checkArchive(RealCluster a, RealCluster b) throws IOException {
        prepare(a, b);
        assertThat(incremental(4)).contains("same product");
        assertThat(copy(0, "--name=spare")).contains(": Archive");
        write(a, "the second");
        copy(0, "--name=spare", "--refresh");
        assertThat(content(b, "spare")).isEqualTo("the second");
        assertThat(instance(b, "spare").config()).doesNotContainValue(mac);
        checkMove(a, b);
        assertThat(archives).isEmptyDirectory();
    }

    private void checkMove(RealCluster a, RealCluster b) {
        awaitBoot(a);
        var content = content(a, "web");
        assertThat(copy(4, "--move")).contains("--acknowledge");
        assertThat(copy(0, "--move", "--acknowledge", "--pool=fast"))
                .contains("Moved a:web to b:web.");
        assertThat(a.client("list", "--format=csv")).isBlank();
        assertThat(content(b, "web")).isEqualTo(content);
        var moved = instance(b, "web");
        assertThat(moved.isRunning()).isTrue();
        assertThat(moved.config()).containsValue(mac);
        assertThat(moved.expandedDevices().get("root")).containsEntry("pool", "fast");
    }

    private void prepare(RealCluster a, RealCluster b, String... routeToA) throws IOException {
        connect("a", a, routeToA);
        connect("b", b);
        if (!b.client("storage", "list").contains("fast")) {
            b.members()
                    .forEach(one ->
                            b.client("storage", "create", "fast", "dir", "--target", one.name()));
            b.client("storage", "create", "fast", "dir");
        }
        a.launch("web", "m1");
        mac = instance(a, "web").volatileKey("volatile.eth0.hwaddr");
        assertThat(mac).isNotEmpty();
        write(a, "first");
        snapshot(a, "web", "s1");
    }

    private void connect(String name, RealCluster cluster, String... route) throws IOException {
        if (new SavedClusters(home, archives).connect(name, cluster, route)) {
            addNic(cluster);
        }
    }

    private static void addNic(RealCluster cluster) {
        var kind = "nictype=p2p";
        if (cluster instanceof PileusCluster) {
            var bridge = "copy" + cluster.member("m1").address().getPort();
            cluster.client("network", "create", bridge, "ipv4.address=none", "ipv6.address=none");
            kind = "network=" + bridge;
        }
        cluster.client("profile", "device", "add", "default", "eth0", "nic", kind);
    }

    /// Makes a transfer take a minute, and returns the file that it has added as `/big`.
    private Path slowDown(RealCluster source) throws IOException {
        var bytes = new byte[60 << 20];
        new Random(1).nextBytes(bytes);
        var file = Files.write(home.resolve("big"), bytes);
        source.client("file", "push", file.toString(), "web/big");
        source.client("storage", "set", "default", "rsync.bwlimit=1000");
        return file;
    }

    private String interrupted(
            RealCluster a, Kind kind, Mode mode, String moment, Consumer<AtomicBoolean> fault)
            throws Exception {
        awaitBoot(a);
        var text = new FaultyTransfer(home, archives).run(kind, mode, moment, fault);
        var original = instance(a, "web");
        assertThat(original.isRunning()).as(text).isTrue();
        assertThat(original.config()).as(text).doesNotContainKey("boot.autostart");
        return text;
    }

    private void write(RealCluster cluster, String text) throws IOException {
        cluster.client(
                "file",
                "push",
                Files.writeString(home.resolve("note"), text).toString(),
                "web/note");
    }

    private static String content(RealCluster cluster, String name) {
        return cluster.client("file", "pull", name + "/note", "-").strip();
    }

    private static void snapshot(RealCluster cluster, String instance, String name) {
        cluster.client(
                "query",
                "--wait",
                "-X",
                "POST",
                "-d",
                "{\"name\":\"" + name + "\"}",
                "/1.0/instances/" + instance + "/snapshots");
    }

    /// Refreshes `b:spare` incrementally.
    private String incremental(int status, String... options) {
        var words =
                Stream.concat(
                        Stream.of("--name=spare", "--refresh", "--incremental"),
                        Stream.of(options));
        return copy(status, words.toArray(String[]::new));
    }

    private String copy(int status, String... options) {
        return new SavedClusters(home, archives).copy(status, "web", options);
    }
}
