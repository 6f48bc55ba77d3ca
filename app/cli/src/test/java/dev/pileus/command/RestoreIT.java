package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restores into the cluster of the backup, and into a standalone server.
class RestoreIT {
    @TempDir Path directory;

    /// Names the bridges, which all tests on a host share.
    private final String bridge = "rs" + ProcessHandle.current().pid();

    @Test
    @RealIncus
    void restoresIntoTheSameIncus() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            sameCluster(cluster, "xz");
            goesOnWithoutTheVolumeOfAProfile(cluster);
            restoresOddNames(cluster, List.of("aデータ1", "a\033[Db"));
        }
    }

    @Test
    @RealLxd
    void restoresIntoTheSameLxd() throws IOException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            sameCluster(cluster, "none");
            restoresOddNames(cluster, List.of("データ", "a\033[Db", "wide\u3000"));
        }
    }

    @Test
    @RealPileus
    void restoresIntoTheSameEngine() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            sameCluster(cluster, "gzip");
        }
    }

    private void sameCluster(RealCluster cluster, String compression) throws IOException {
        var site = new RestoreSite(cluster, "m1", directory);
        site.client(
                """
                network create BRa ipv4.address=none ipv6.address=none
                network create BRb ipv4.address=none ipv6.address=none
                network create BRc ipv4.address=none ipv6.address=none
                network create BRd ipv4.address=none ipv6.address=none
                storage create other dir
                storage volume create default files
                profile device add default eth1 nic network=BRc
                init busybox web -n BRa -s default
                config device add web files disk pool=default source=files path=/files
                start web
                query --wait -X POST -d {"name":"before"} /1.0/instances/web/snapshots
                """
                        .replace("BR", bridge));
        site.write("default", "web", "/files/a", "saved");
        site.backUp("--compression " + compression);
        site.write("default", "web", "/files/a", "newer");

        assertThat(site.restore(4, "--yes --acknowledge")).contains("The name is taken");
        restoresBesideTheOriginal(site);

        site.client("delete -f web");
        assertThat(site.restore(4, "--instance web --yes"))
                .contains("existing volume files", "--acknowledge");
        assertThat(site.restore(1, "--yes --acknowledge"))
                .contains("were restored: web.", "Not restored: files.");
        assertThat(site.client("config get web volatile.last_state.power")).isNotEqualTo("RUNNING");
        assertThat(site.client("start web\nexec web -- cat /files/a")).isEqualTo("newer");
    }

    private void restoresBesideTheOriginal(RestoreSite site) throws IOException {
        var options =
                "--instance web --name twin --start --pool default=other --network BRa=BRb --network BRc=BRd"
                        .replace("BR", bridge);
        site.restore(0, options + " --dry-run");
        assertThat(site.restore(4, options)).contains("--yes");
        var backup = new BackupFolder(site.folder()).list().getFirst();
        var archive =
                backup.file(
                        backup.items().stream()
                                .filter(one -> one.name().equals("web"))
                                .findFirst()
                                .orElseThrow());
        options += " --yes --backup " + backup.id();
        flipByte(Path.of(archive.name()));
        assertThat(site.restore(1, options))
                .contains("checksum", "older backup", "1 of 3 steps are done");
        assertThat(site.client("list -f csv -c n")).isEqualTo("web");
        flipByte(Path.of(archive.name()));

        assertThat(site.restore(0, options)).contains("left as they are now: files-twin");

        assertThat(site.client("exec twin -- cat /files/a")).isEqualTo("saved");
        for (var path : List.of("instances/twin", "instances/twin/snapshots/before")) {
            var twin = site.query(path);
            assertThat(twin.path("devices").findValuesAsString("pool"))
                    .containsExactly("other", "other");
            assertThat(twin.path("devices").findValuesAsString("network"))
                    .containsExactlyInAnyOrder(bridge + "b", bridge + "d");
            assertThat(twin.toString())
                    .doesNotContain(
                            site.client("config get web volatile.eth0.hwaddr"),
                            site.client("config get web volatile.uuid"));
        }
        site.restore(4, options);
        assertThat(new BackupFolder(site.folder()).list().getFirst().isComplete()).isFalse();
        // The mark of damage does not hide the archives that are whole.
        assertThat(site.restore(4, "--yes")).contains("The name is taken");
        assertThat(BackupVerifier.verify(backup, _ -> {})).isEmpty();
    }

    private void restoresOddNames(RealCluster cluster, List<String> names) throws IOException {
        var site = new RestoreSite(cluster, "m1", Files.createDirectory(directory.resolve("odd")));
        site.client("project create odd");
        var volumes = List.of("storage-pools", "default", "volumes", "custom");
        try (var server = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            for (var name : names) {
                server.collections().create(volumes, "odd", Map.of("name", name));
            }
            site.backUp("--project odd");
            for (var name : names) {
                server.collections()
                        .delete(Stream.concat(volumes.stream(), Stream.of(name)).toList(), "odd");
            }

            assertThat(site.restore(0, "--project odd --yes")).doesNotContain("\033");

            assertThat(server.volumes().list("odd", "default"))
                    .map(StorageVolume::name)
                    .containsExactlyInAnyOrderElementsOf(names);
        }
    }

    private void goesOnWithoutTheVolumeOfAProfile(RealCluster cluster) throws IOException {
        var site = new RestoreSite(cluster, "m1", Files.createDirectory(directory.resolve("bad")));
        site.client(
                """
                project create bad
                storage volume create default shared --project bad
                profile device add default data disk pool=default source=shared path=/data --project bad
                init --empty user -s default --project bad
                init --empty masked -s default --project bad
                config device add masked data none --project bad
                init --empty other --no-profiles -s default --project bad
                """);
        site.backUp("--project bad");
        site.client(
                """
                delete user masked other --project bad
                profile device remove default data --project bad
                storage volume delete default shared --project bad
                """);
        var backup = new BackupFolder(site.folder()).list().getFirst();
        var volume =
                backup.items().stream().filter(item -> item.name().equals("shared")).findFirst();
        flipByte(Path.of(backup.file(volume.orElseThrow()).name()));

        assertThat(site.restore(1, "--project bad --yes")).contains("checksum", "It needs");

        assertThat(site.client("list -f csv -c n --project bad").lines())
                .containsExactly("masked", "other");
    }

    private static void flipByte(Path file) throws IOException {
        var bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    @RealIncus
    void restoresDefinitionsIntoAStandaloneServer() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var old = new RestoreSite(cluster, "m1", directory);
            var source = Files.createDirectory(directory.resolve("disk"));
            old.client(
                    """
                    storage create disk dir source=SOURCE
                    network acl create front
                    network acl create back
                    network acl rule add back ingress action=allow source=front
                    network create BR ipv4.address=10.249.77.1/24 ipv6.address=none ipv4.dhcp=false dns.mode=none
                    network forward create BR 10.249.78.1 target_address=10.249.77.9
                    profile device add default eth0 nic network=BR
                    project create team -c restricted=true -c restricted.backups=allow -c limits.instances=2
                    storage volume import disk ISO setup
                    init --empty job --project team -s disk
                    """
                            .replace("BR", bridge)
                            .replace("SOURCE", source.toString())
                            .replace(
                                    "ISO",
                                    Files.write(directory.resolve("setup.iso"), new byte[1 << 16])
                                            .toString()));
            var compared =
                    List.of(
                            "network-acls/back",
                            "networks/" + bridge,
                            "networks/" + bridge + "/forwards/10.249.78.1",
                            "projects/team",
                            "profiles/default",
                            "instances/job?project=team");
            var before = old.settings(compared);
            old.backUp("");

            assertThat(old.restore(1, "--instance job --name twin --yes"))
                    .contains("counts an instance twice", "Reached maximum number of instances");

            old.client("profile device remove default eth0\nnetwork delete " + bridge);
            cluster.startNewcomer("solo");
            var solo = new RestoreSite(cluster, "solo", directory);
            solo.restore(0, "--yes");
            solo.client("delete job --project team\nproject delete team");
            solo.restore(0, "--project team --yes");
            solo.restore(0, "--volume disk/setup@m1 --name second --yes");
            solo.restore(2, "--project= --yes");

            assertThat(solo.settings(compared)).isEqualTo(before);
            assertThat(solo.client("storage get disk source"))
                    .startsWith(cluster.member("solo").stateDir().toString());
            assertThat(solo.client("storage volume show disk second"))
                    .contains("content_type: iso");
            assertThat(solo.restore(4, "--yes")).doesNotContain("differs");
        }
    }

    @Test
    @RealIncus
    void restoresWhatALostMemberHeld() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3))) {
            var site = new RestoreSite(cluster, "m1", directory);
            site.client(
                    """
                    storage volume create default files --target m3
                    init --empty web --target m3
                    config device add web files disk pool=default source=files path=/files
                    """);
            site.backUp("");
            cluster.killDaemon("m3");
            cluster.awaitStatus("m3", MemberStatus.OFFLINE);

            assertThat(site.restore(4, "--yes --acknowledge")).contains("The name is taken");
            assertThat(site.restore(4, "--instance web --name twin --member m3=m3 --yes"))
                    .contains("m3 cannot go to m3");
            site.restore(0, "--instance web --name twin --yes");
            site.client("cluster remove m3 --force --yes");
            // No certificate could upload to m2, so m1 imports the instance, and moves it.
            site.client("config set authorization.client.tls-restricted=deny");
            // A folder in the way fails that move.
            var leftover =
                    Files.createDirectory(
                            cluster.member("m2")
                                    .stateDir()
                                    .resolve("storage-pools/default/containers/web"));
            assertThat(site.restore(4, "--member m3=m2 --yes")).contains("may lack ACLs");
            assertThat(site.restore(1, "--member m3=m2 --yes --acknowledge"))
                    .contains("may lose their hard links", "web was imported, but");
            Files.deleteIfExists(leftover);
            assertThat(site.restore(0, "--member m3=m2 --yes --acknowledge"))
                    .contains("Finish the import");
            assertThat(site.client("config device get web files source")).isEqualTo("files");

            assertThat(site.client("list -f csv -c nL").lines())
                    .containsExactly("twin,m1", "web,m2");
        }
    }
}
