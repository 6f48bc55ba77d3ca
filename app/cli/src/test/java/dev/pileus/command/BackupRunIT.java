package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Profile;
import dev.pileus.base.Sizes;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `pileus backup run` takes from real clusters, whole and degraded.
class BackupRunIT {
    @TempDir Path home;

    @Test
    @RealIncus
    void backsUpIncus() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            backsUp(cluster);
        }
    }

    @Test
    @RealIncus6
    void backsUpIncus6(@OwnCluster Incus6Cluster cluster) throws IOException {
        backsUp(cluster);
    }

    @Test
    @RealLxd
    void backsUpLxd(@OwnCluster LxdCluster cluster) throws IOException {
        backsUp(cluster);
    }

    @Test
    @RealPileus
    void backsUpOurEngine() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(2))) {
            backsUp(cluster);
        }
    }

    @Test
    @RealIncus
    void takesNetworksAndSpecialVolumes() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var backups = new BackupFixture(cluster, home);
            var iso = Files.write(home.resolve("boot.iso"), new byte[1 << 20]);
"""
network create backupbr0 ipv4.address=10.213.77.1/24 ipv6.address=none ipv4.dhcp=false dns.mode=none
network acl create web
network forward create backupbr0 192.0.2.7
network zone create example.test
network zone record create example.test www
init busybox web
storage volume import default %s boot
storage volume create default staging
config set storage.backups_volume=default/staging
storage volume create default own
config device add web own disk pool=default source=own path=/own dependent=true
config device add web host disk source=/usr/share path=/host
"""
                    .formatted(iso)
                    .lines()
                    .forEach(backups::client);

            var backup = backups.complete();

            assertThat(backup.items())
                    .extracting(BackupItem::file)
                    .containsExactly(
                            "instances/default/web.tar.gz", "volumes/default/default/m1/boot.iso");
            assertThat(Path.of(backup.file(backup.items().getLast()).name()))
                    .hasSameBinaryContentAs(iso);
            assertThat(BackupFixture.omissions(backup))
                    .containsExactly(
                            "server_volume default/default/staging@m1", "host_disk default/web");
            assertThat(backup.definitions().resources())
                    .extracting(one -> one.collection().getLast())
                    .containsExactly("network-acls", "network-zones", "records", "forwards");
            assertThat(backups.run("--dry-run").out()).contains("expected to fit on the servers");
            backups.client("delete web");
            assertThat(backups.client("storage volume list default -f csv"))
                    .doesNotContain(",own,");
            backups.client("import " + backup.file(backup.items().getFirst()).name());
            assertThat(backups.client("storage volume list default -f csv")).contains(",own,");
        }
    }

    @Test
    @RealIncus
    @RealBtrfs
    void theEstimateOfACloneIncludesItsImage() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var backups = new BackupFixture(cluster, home);
            backups.client("storage create cow btrfs size=1GiB --target m1");
            backups.client("storage create cow btrfs");
            // Only with a quota does btrfs report a usage.
            backups.client("init busybox web --storage cow --device root,size=100MiB");
            backups.client("snapshot create web");

            var plan = backups.run("--dry-run").out();

            var estimate =
                    Pattern.compile("default/web .* at least ([\\d.,]+) (\\wiB)").matcher(plan);
            assertThat(estimate.find()).as(plan).isTrue();
            double bytes =
                    Double.parseDouble(estimate.group(1).replace(",", ""))
                            * Sizes.parseBytes("1" + estimate.group(2)).orElseThrow();
            var archive = backups.complete().items().getFirst();
            assertThat(bytes)
                    .as(plan)
                    .isBetween(0.9 * archive.bytes(), 1.1 * archive.unpackedBytes());
        }
    }

    @Test
    @RealIncus
    void backsUpAStandaloneServer() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            cluster.startNewcomer("solo");
"""
storage create local dir
storage volume create local data
init --empty web --storage local
storage volume attach local data web data /data
"""
                    .lines()
                    .forEach(line -> cluster.clientAt("solo", line.split(" ", -1)));
            var backups = new BackupFixture(cluster, home);

            var result =
                    backups.pileus(
                            "backup",
                            "run",
                            "--connect=unix:" + cluster.socket("solo"),
                            "--to=" + backups.folder(),
                            "--compression=zstd",
                            "web");

            assertThat(result.status()).as(result.toString()).isZero();
            assertThat(backups.latest().items())
                    .extracting(BackupItem::label)
                    .containsExactly("default/web", "default/local/data");
        }
    }

    private void backsUp(RealCluster cluster) throws IOException {
        var backups = new BackupFixture(cluster, home);
        var note = Files.writeString(home.resolve("note"), "kept");
"""
project create shop -c features.images=false -c features.profiles=false -c features.storage.volumes=false
project create lab
storage volume create default data --target m1
storage volume create default data user.mark=second --target m2
storage volume create default Data --target m1
storage volume create default aux --target m1 --project lab
launch busybox web --target m1
file push %s web/note
query --wait -X POST /1.0/instances/web/snapshots -d {"name":"before"}
init busybox db --target m2 --project shop
config device add db data disk pool=default source=data path=/data --project shop
"""
                .formatted(note)
                .lines()
                .forEach(backups::client);

        assertThat(backups.run("--dry-run").out()).contains("Will be paused", "shop/db");
        assertThat(backups.run("wbe").err()).contains("custom volume was found for: wbe");
        assertThat(backups.run("--project=sohp").status()).isEqualTo(4);
        assertThat(backups.folder()).doesNotExist();

        takesEverything(backups);
        for (var compression : List.of("zstd", "xz", "none")) {
            assertThat(backups.complete("--project=shop", "--compression=" + compression).items())
                    .extracting(BackupItem::label)
                    .containsExactly("shop/db", "default/default/data@m2");
        }
        assertThat(backups.client("query /1.0/instances/db/backups?project=shop"))
                .doesNotContain("backups");
        var omitted =
                new ArrayList<>(
                        List.of(
                                "shared_volume default/default/Data@m1",
                                "shared_volume default/default/data@m1"));
        if (cluster.hasExtension("backup_metadata_version")) {
            // No running instance can list the volume, whose export may lack files.
            omitted.add("unlisted default/default/data@m2");
        }
        assertThat(BackupFixture.omissions(backups.latest()))
                .containsExactlyInAnyOrderElementsOf(omitted);
        assertThat(backups.incomplete(backups.run("web", "gone")))
                .containsExactly("unmatched gone");
        namesAPartialView(backups);
        namesALostMember(backups);
    }

    private void takesEverything(BackupFixture backups) throws IOException {
        var backup = backups.complete();
        assertThat(backup.items())
                .extracting(BackupItem::file)
                .containsExactly(
                        "instances/default/web.tar.gz",
                        "instances/shop/db.tar.gz",
                        "volumes/default/default/m1/Data.tar.gz",
                        "volumes/default/default/m1/data+2.tar.gz",
                        "volumes/default/default/m2/data.tar.gz",
                        "volumes/lab/default/m1/_aux.tar.gz");
        assertThat(backup.definitions().profiles())
                .extracting(Profile::project)
                .containsExactly("default", "lab");
        assertThat(backup.definitions().pools().getFirst().memberConfig().get("m2"))
                .containsKey("source");
        try (var paths = Files.walk(backups.folder())) {
            assertThat(paths.toList())
                    .allSatisfy(path ->
                            assertThat(
                                            PosixFilePermissions.toString(
                                                    Files.getPosixFilePermissions(path)))
                                    .endsWith("------"));
        }
        assertThat(
                        Command.of("env", "-C", backup.location(), "sha256sum", "-c", "SHA256SUMS")
                                .output()
                                .lines())
                .hasSize(8);

        assertThat(backup.items())
                .filteredOn(item ->
                        Command.of("tar", "-xOf", backup.file(item).name(), "backup/index.yaml")
                                .output()
                                .contains("user.mark: second"))
                .extracting(BackupItem::label)
                .containsExactly("default/default/data@m2");

        backups.client("delete -f web");
        backups.client("import " + backup.file(backup.items().getFirst()).name());
        assertThat(backups.client("file pull web/note -")).isEqualTo("kept");
        assertThat(backups.client("info web")).contains("before");
    }

    private void namesAPartialView(BackupFixture backups) {
        var admin = backups.runWithToken(backups.cluster().issueTrustToken("admin"));
        assertThat(admin.status()).as(admin.toString()).isZero();

        var name = backups.cluster() instanceof LxdCluster ? "--name=tenant" : "tenant";
        var token =
                backups.client("config trust add " + name + " --restricted --projects default")
                        .lines()
                        .toList()
                        .getLast();
        var tenant = new BackupFixture(backups.cluster(), home.resolve("tenant"), backups.folder());
        assertThat(tenant.incomplete(tenant.runWithToken(token))).contains("partial_view");
        assertThat(tenant.latest().items()).extracting(BackupItem::label).contains("default/web");
    }

    private void namesALostMember(BackupFixture backups) {
        backups.cluster().killDaemon("m2");
        var lost = List.of("unreachable m2", "failed shop/db", "failed default/default/data@m2");
        assertThat(backups.incomplete(backups.run())).containsAll(lost);
        assertThat(backups.latest().items()).hasSize(4);

        backups.cluster().awaitStatus("m2", MemberStatus.OFFLINE);
        assertThat(backups.run("--dry-run").out()).contains("will be incomplete");
        assertThat(backups.incomplete(backups.run("--project=shop"))).contains("failed shop/db");
        assertThat(backups.complete("web").items()).hasSize(1);
    }
}
