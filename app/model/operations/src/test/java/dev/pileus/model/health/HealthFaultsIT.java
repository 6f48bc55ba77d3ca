package dev.pileus.model.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.RealCeph;
import dev.pileus.testkit.RealIncus;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// Provokes each [HealthFault] on Incus 7. Each step removes its fault before the next begins.
@RealIncus
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HealthFaultsIT {
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

    /// Runs first, since the other recordings are stored as differences from its healthy cluster.
    @Test
    @Order(1)
    void findsFaultsOfSettingsWorkloadsAndMembers() throws Exception {
        try (var cluster =
                        FaultyCluster.start(
                                ClusterOptions.size(3).inNamespaces().group("solo", "m1"));
                var api = Peers.overSocket(cluster.daemons(), "m1")) {
            cluster.incus(
                    "init busybox web --target m2",
                    "project create shop -c features.images=false -c features.profiles=false");
            cluster.shows(HealthFault.NONE);
            badSettings(cluster, api);
            tiedInstances(cluster, api);
            unfinished(cluster);
            fullPool(cluster);
            failedBoot(cluster);
            maintenance(cluster);
            crash(cluster);
            fastClock(cluster);
            unlikeHosts(cluster);
            memberIdentity(cluster, api);
        }
    }

    private static void badSettings(FaultyCluster cluster, ServerApi api) throws IOException {
        cluster.incus(
                "config set core.metrics_authentication=false cluster.healing_threshold=9000",
                "config trust add guest",
                "config set core.remote_token_expiry=1d",
                "config trust add visitor",
                "cluster set m3 --property failure_domain=rack-b");
        api.certificates().add("ending", certificate(3645), List.of());
        cluster.run(
                "openssl req -x509 -newkey rsa:2048 -nodes -days 20 -subj /CN=brief -keyout $ROOT/brief.key -out $ROOT/brief.crt");
        var gone =
                Map.of(
                        "type",
                        "server",
                        "name",
                        "gone",
                        "certificate",
                        PemCertificates.text(List.of(certificate(100))).replaceAll("-.*-|\\s", ""));
        cluster.incus(
                "config trust add-certificate $ROOT/brief.crt --name brief",
                "query -X POST /1.0/certificates -d " + Json.mapper().writeValueAsString(gone));
        cluster.shows(HealthFault.BAD_SETTINGS);
        distrust(api, "ending", "brief", "gone");
        cluster.incus(
                "config set core.metrics_authentication= cluster.healing_threshold= core.remote_token_expiry=",
                "config trust revoke-token guest",
                "config trust revoke-token visitor",
                "cluster set m3 --property failure_domain=default");
    }

    private static X509Certificate certificate(int daysOld) {
        var then = InstantSource.offset(InstantSource.system(), Duration.ofDays(-daysOld));
        return new ClientCertificates(then, new SecureRandom()).create("test").chain().getFirst();
    }

    private static void distrust(ServerApi api, String... names) {
        api.certificates().list().stream()
                .filter(one -> List.of(names).contains(one.name()))
                .forEach(one -> api.certificates().delete(one.fingerprint()));
    }

    private static void tiedInstances(FaultyCluster cluster, ServerApi api) throws Exception {
        cluster.incus(
                "profile create root",
                "profile set root security.privileged=true",
                "init --empty lonely --target @solo -c security.privileged=true",
                "init --empty tied --project shop --target m3 -p default -p root",
                "config device add tied --project shop data disk source=$ROOT/templates path=/mnt",
                "query --wait -X POST -d {} /1.0/instances/tied/backups?project=shop");
        cluster.shows(HealthFault.TIED_INSTANCES);
        var time = InstantSource.system();
        var image = FreshImage.read(api, HealthChecks.PARTS, FaultyCluster.PATIENCE, time);
        var many =
                Collections.nCopies(StoredBackups.MOST_INSTANCES + 1, image.instances().getFirst());
        assertThat(StoredBackups.count(api, image, many))
                .as("by the query for large clusters")
                .containsEntry(new InstanceKey("shop", "tied"), 1);
        cluster.incus("delete lonely", "delete tied --project shop", "profile delete root");
    }

    private static void unfinished(FaultyCluster cluster) throws IOException {
        cluster.incus("storage create half dir --target m1", "network create half --target m1");
        for (var member : MEMBERS) {
            cluster.incus(
                    "storage create broken dir source=$ROOT/absent --target " + member,
                    "network create broken --type=physical parent=absent --target " + member);
        }
        assertThatThrownBy(() -> cluster.incus("storage create broken dir"))
                .hasMessageContaining("absent");
        assertThatThrownBy(() -> cluster.incus("network create broken --type=physical"))
                .hasMessageContaining("absent");
        cluster.shows(HealthFault.UNFINISHED);
        cluster.incus(
                "storage delete half",
                "storage delete broken",
                "network delete half",
                "network delete broken");
    }

    /// Fills the space on m1 and m2, and the inodes on m3.
    private static void fullPool(FaultyCluster cluster) throws IOException {
        for (var member : MEMBERS) {
            var source = "$ROOT/small-" + member;
            cluster.run(
                    "mkdir " + source, "mount -t tmpfs -o size=1m,nr_inodes=200 tmpfs " + source);
            cluster.incus("storage create small dir source=" + source + " --target " + member);
        }
        cluster.incus("storage create small dir");
        cluster.run(
                "fallocate -l 880K $ROOT/small-m1/filler", "fallocate -l 1M $ROOT/small-m2/filler");
        for (int index = 0; index < 180; index++) {
            Files.createFile(cluster.file("small-m3/" + index));
        }
        cluster.shows(HealthFault.FULL_POOL);
        cluster.incus("storage delete small");
    }

    /// m3 comes back without a disk, a link and a directory that a container mounts.
    private static void failedBoot(FaultyCluster cluster) throws IOException {
        for (var member : MEMBERS) {
            cluster.run("mkdir $ROOT/data-" + member);
            cluster.ip(member, "link add lan0 type bridge");
            cluster.incus(
                    "storage create data dir source=$ROOT/data-" + member + " --target " + member,
                    "network create lan --type=physical parent=lan0 --target " + member);
        }
        cluster.run("mkdir $ROOT/share");
        var running = " --target m3 -c cluster.evacuate=stop -c volatile.last_state.power=RUNNING";
        cluster.incus(
                "storage create data dir",
                "network create lan --type=physical",
                "init busybox waiting -s data" + running,
                "init busybox db --project shop" + running,
                "config device add db --project shop share disk source=$ROOT/share path=/mnt");
        cluster.ip("m3", "link delete lan0");
        cluster.run(
                "rmdir $ROOT/share",
                "umount $ROOT/m3/storage-pools/data",
                "mv $ROOT/data-m3 $ROOT/unplugged");
        cluster.restart("m3");
        cluster.shows(HealthFault.FAILED_BOOT);

        cluster.ip("m3", "link add lan0 type bridge");
        cluster.run("mv $ROOT/unplugged $ROOT/data-m3");
        cluster.restart("m3");
        cluster.run("mkdir $ROOT/share");
        cluster.incus("start db --project shop", "stop -f db --project shop");
        cluster.shows(HealthFault.REPAIRED_BOOT);
        cluster.incus(
                "delete -f waiting",
                "delete db --project shop",
                "storage delete data",
                "network delete lan",
                "warning delete --all");
    }

    /// A container whose init is suspended keeps the evacuation waiting.
    private static void maintenance(FaultyCluster cluster) throws IOException {
        cluster.incus("launch busybox slow --target m2 -c boot.host_shutdown_timeout=600");
        cluster.run(
                "kill -STOP " + cluster.daemons().client("list", "slow", "-f", "csv", "-c", "p"));
        cluster.daemons()
                .clientAt(
                        "m2",
                        "query",
                        "-XPOST",
                        "-d{\"action\":\"evacuate\",\"mode\":\"stop\"}",
                        "/1.0/cluster/members/m2/state");
        cluster.daemons().awaitStatus("m2", MemberStatus.EVACUATING);
        cluster.shows(HealthFault.EVACUATING);
        cluster.restart("m2");
        cluster.shows(HealthFault.INTERRUPTED_EVACUATION);
        cluster.incus(
                "delete -f slow", "cluster restore m2 --force", "cluster evacuate m2 --force");
        cluster.shows(HealthFault.EVACUATED);
        try (var _ = cluster.daemons().pause("m2")) {
            cluster.shows(HealthFault.HUNG_IN_MAINTENANCE);
        }
        cluster.shows(HealthFault.EVACUATED);
        cluster.incus("cluster restore m2 --action=skip --force");
        cluster.shows(HealthFault.STRANDED);
        cluster.incus("delete web");
    }

    private static void crash(FaultyCluster cluster) throws IOException {
        cluster.incus("init --empty lost --target m3");
        cluster.daemons().killDaemon("m3");
        cluster.shows(HealthFault.OFFLINE);
        cluster.daemons().startDaemon("m3");
        cluster.daemons().awaitOnline();
        cluster.incus("delete lost");
    }

    /// The clock jumps while the daemon runs. Then the daemon's only warning is deleted.
    private static void fastClock(FaultyCluster cluster) throws IOException {
        cluster.run(
                "gcc -shared -fPIC -Wl,-soname,LINUX_2.6,--default-symver"
                        + " -o $ROOT/clock.so src/test/resources/health/fast-clock.c");
        cluster.restart(
                "m3",
                "env",
                "--chdir=" + cluster.file("m3"),
                "LD_PRELOAD=" + cluster.file("clock.so"));
        cluster.daemons().awaitOnline();
        Files.createFile(cluster.file("m3/fast"));
        await().atMost(FaultyCluster.PATIENCE)
                .until(() ->
                        cluster.daemons()
                                .client("query", "/1.0/warnings?recursion=1")
                                .contains("Time skew"));
        cluster.shows(HealthFault.FAST_CLOCK_WARNED);
        cluster.incus("warning delete --all");
        cluster.shows(HealthFault.FAST_CLOCK);
    }

    /// m2 loads the distribution's older LXC, and m3 reads another `/proc/cpuinfo`. The instance
    /// gets its type in the database, since Incus creates no virtual machine without vhost-vsock.
    private static void unlikeHosts(FaultyCluster cluster) throws IOException {
        var cpus =
                Files.writeString(
                        cluster.file("cpuinfo"),
                        Files.readString(Path.of("/proc/cpuinfo"))
                                .replaceAll("(vendor_id\\s*:).*", "$1 CentaurHauls"));
        cluster.restart(
                "m3",
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind $0 /proc/cpuinfo && exec \"$@\"",
                cpus.toString());
        cluster.restart("m2", "env", "LD_PRELOAD=/usr/lib/x86_64-linux-gnu/liblxc.so.1");
        cluster.incus("init --empty vm --target m1");
        cluster.daemons().client("admin", "sql", "global", "UPDATE instances SET type = 1");
        cluster.shows(HealthFault.UNLIKE_HOSTS);
        cluster.daemons().client("admin", "sql", "global", "UPDATE instances SET type = 0");
        cluster.incus("delete vm");
        cluster.restart("m2");
    }

    private static void memberIdentity(FaultyCluster cluster, ServerApi api) throws IOException {
        cluster.incus("cluster role add m3 database-client");
        cluster.shows(HealthFault.DATABASE_CLIENT);
        cluster.incus("cluster role remove m3 database-client", "cluster rename m3 m9");
        cluster.shows(HealthFault.RENAMED);
        cluster.daemons()
                .client(
                        "admin",
                        "sql",
                        "global",
                        "UPDATE certificates SET name = 'm3' WHERE name = 'm9'");
        cluster.shows(HealthFault.FORMER_NAME);
        distrust(api, "m3");
        cluster.shows(HealthFault.UNTRUSTED);
    }

    @Test
    void findsFaultsOfTheDatabase() throws IOException {
        try (var cluster = FaultyCluster.start(ClusterOptions.size(3).inNamespaces())) {
            var daemons = cluster.daemons();

            cluster.incus("config set cluster.offline_threshold=300");
            daemons.killDaemon("m3");
            cluster.shows(HealthFault.JUST_CRASHED);
            daemons.wrapDaemon("m3", "env", "INCUS_ARTIFICIALLY_BUMP_API_EXTENSIONS=1");
            daemons.launchDaemon("m3");
            cluster.shows(HealthFault.HALF_UPGRADED);
            daemons.killDaemon("m2");
            daemons.killDaemon("m3");
            cluster.shows(HealthFault.NO_QUORUM);
        }
    }

    /// Daemons that stop at the same time can keep an outdated role, as the patch does here.
    @Test
    void findsALeaderThatRecordsNoHeartbeats() throws IOException {
        try (var cluster = FaultyCluster.start(ClusterOptions.size(3))) {
            var daemons = cluster.daemons();
            daemons.killDaemon("m3");
            cluster.incus("profile create newer");
            daemons.killDaemon("m2");
            daemons.killDaemon("m1");
            Files.writeString(
                    cluster.file("m1/database/patch.local.sql"),
                    "UPDATE raft_nodes SET role = 1 WHERE name = 'm1';");
            // m3 lacks the last entry, so only m1 can be elected
            daemons.launchDaemon("m1");
            daemons.startDaemon("m3");
            daemons.startDaemon("m2");
            cluster.shows(HealthFault.NO_HEARTBEATS);
            daemons.stopDaemon("m1");
            daemons.startDaemon("m1");
            daemons.awaitOnline();
        }
    }

    /// Incus does not contact the object gateway until a bucket is created.
    @Test
    @RealCeph
    void findsAFullCephPoolBesideAnObjectPool() throws IOException {
        try (var ceph = CephCluster.start();
                var cluster =
                        FaultyCluster.start(
                                ClusterOptions.size(2).environment(ceph.environment()))) {
            for (var member : List.of("m1", "m2")) {
                cluster.incus(
                        "storage create remote ceph --target " + member,
                        "storage create s3 cephobject --target " + member);
            }
            cluster.incus(
                    "storage create remote ceph ceph.osd.pg_num=4",
                    "storage create s3 cephobject cephobject.radosgw.endpoint="
                            + cluster.daemons().member("m1").address(),
                    "config set cluster.healing_threshold=9000");
            cluster.run("fallocate -l 20M $ROOT/filler");
            ceph.run("rados", "-p", "remote", "put", "filler", cluster.file("filler").toString());
            ceph.run("ceph", "osd", "set-full-ratio", "0.0026");
            cluster.shows(HealthFault.CEPH_POOLS);
        }
    }
}
