package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.StockClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Archives that pass between our engine and the stock servers.
@StockClients
@RealContainers
class ForeignBackupsIT {
    private static final String FURNISH =
            """
            B=/bin/busybox; cd "$0"
            echo old > note; $B chown 1000:2000 note; $B chmod 4750 note
            $B ln note twin; $B ln -s /etc/hostname link\
            """;
    private static final String CENSUS =
            "cd \"$0\"; B=/bin/busybox; $B stat -c '%u:%g %a %h' note; $B readlink link; $B cat twin";

    @TempDir Path folder;
    @TempDir Path files;
    private LoneServer ours;

    /// Runs a stock client against one server.
    private interface Client {
        String run(String... arguments);
    }

    @BeforeEach
    void startMember() throws IOException {
        ours = LoneServer.start(folder);
    }

    @AfterEach
    void stopMember() {
        ours.close();
    }

    @Test
    @RealIncus
    void passesInstancesAndVolumesToIncusAndBack() {
        // Incus then shifts the owners on disk, which is the harder case
        var options =
                ClusterOptions.size(1).environment(Map.of("INCUS_IDMAPPED_MOUNTS_DISABLE", "true"));
        try (var incus = IncusCluster.start(options)) {
            pass(incus::client, ours::incus, "theirs", "snapshot", "create");
            assertThat(incus.client("config", "get", "theirs", "volatile.last_state.idmap"))
                    .contains("Hostid");
            assertThat(ours.incus("config", "get", "theirs", "volatile.last_state.idmap"))
                    .isEmpty();
            pass(ours::incus, incus::client, "ours", "snapshot", "create");
            passSparseFile(incus::client, ours::incus);
        }
    }

    @Test
    @RealLxd
    void passesInstancesAndVolumesToLxdAndBack() {
        try (var lxd = LxdCluster.start(ClusterOptions.size(1))) {
            pass(lxd::client, ours::lxc, "theirs", "snapshot");
            pass(ours::lxc, lxd::client, "ours", "snapshot");
        }
    }

    /// Exports a running, unprivileged instance and its volume, each with a snapshot, and starts
    /// them on the other server.
    ///
    /// @param snapshot the client's words for taking a snapshot
    private void pass(Client from, Client to, String name, String... snapshot) {
        var instance = files.resolve(name + ".tar.gz").toString();
        var volume = files.resolve(name + "-volume.tar.xz").toString();
        from.run("storage", "volume", "create", "default", name, "user.purpose=yes");
        from.run(
                "init",
                RealCluster.IMAGE,
                name,
                "-c",
                "security.privileged=false",
                "-c",
                "security.idmap.isolated=true",
                "-c",
                "user.code=007");
        from.run("storage", "volume", "attach", "default", name, name, "data", "/data");
        from.run("start", name);
        for (var place : List.of("/etc", "/data")) {
            from.run("exec", name, "--", "sh", "-c", FURNISH, place);
        }
        from.run(words(List.of(), snapshot, name, "before"));
        from.run(words(List.of("storage", "volume"), snapshot, "default", name, "before"));
        from.run(
                "exec",
                name,
                "--",
                "sh",
                "-c",
                "echo new > /etc/twin; echo new > /data/twin; /bin/busybox chmod 4750 /etc/twin /data/twin");
        from.run("export", name, instance, "-q");
        from.run("storage", "volume", "export", "default", name, volume, "--compression=xz", "-q");
        from.run("stop", "-f", name);

        to.run("storage", "volume", "import", "default", volume, "-q");
        to.run("import", instance, "-q");

        assertThat(to.run("config", "get", name, "user.code")).isEqualTo("007");
        assertThat(to.run("storage", "volume", "get", "default", name, "user.purpose"))
                .isEqualTo("yes");
        assertHolds(to, name, "new");
        var restore =
                snapshot.length == 1
                        ? new String[] {"restore"}
                        : new String[] {"snapshot", "restore"};
        to.run(words(List.of(), restore, name, "before"));
        to.run("config", "device", "remove", name, "data");
        // not a restore, after which the stock servers take unshifted files for shifted ones
        to.run(
                "storage",
                "volume",
                "copy",
                "default/" + name + "/before",
                "default/" + name + "-old");
        to.run("storage", "volume", "attach", "default", name + "-old", name, "data", "/data");
        assertHolds(to, name, "old");
    }

    /// Imports a file like the `lastlog` of a high user ID, whose hole is archived as zeros.
    private void passSparseFile(Client from, Client to) {
        var archive = files.resolve("sparse.tar.zst").toString();
        from.run("launch", RealCluster.IMAGE, "sparse");
        from.run(
                "exec",
                "sparse",
                "--",
                "sh",
                "-c",
                "echo end | /bin/busybox dd of=/lastlog bs=1 seek=1300000000");
        from.run("export", "sparse", archive, "--compression=zstd", "-q");

        to.run("import", archive, "-q");

        to.run("start", "sparse");
        var script =
                "B=/bin/busybox; $B stat -c %s /lastlog; $B tail -c 4 /lastlog; echo $(($($B stat -c %b /lastlog) / 2048)) MiB";
        assertThat(to.run("exec", "sparse", "--", "sh", "-c", script).lines())
                .containsExactly("1300000004", "end", "0 MiB");
        to.run("stop", "-f", "sparse");
    }

    private static void assertHolds(Client server, String name, String text) {
        server.run("start", name);
        for (var place : List.of("/etc", "/data")) {
            assertThat(server.run("exec", name, "--", "sh", "-c", CENSUS, place).lines())
                    .as(name + place)
                    .containsExactly("1000:2000 4750 2", "/etc/hostname", text);
        }
        server.run("stop", "-f", name);
    }

    private static String[] words(List<String> first, String[] middle, String... last) {
        return Stream.of(first, List.of(middle), List.of(last))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }
}
