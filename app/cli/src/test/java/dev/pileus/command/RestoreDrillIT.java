package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackSsh;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Backs up a cluster, destroys it, and restores it into an empty one.
class RestoreDrillIT {
    private static final List<String> COMPARED =
            List.of(
                    "projects/shop",
                    "profiles/default",
                    "profiles/small",
                    "profiles/default?project=shop",
                    "instances/web",
                    "instances/web/snapshots/before",
                    "instances/idle",
                    "instances/db?project=shop",
                    "storage-pools/default/volumes/custom/files",
                    "storage-pools/default/volumes/custom/files/snapshots/before",
                    "storage-pools/default/volumes/custom/rows?project=shop");

    @TempDir Path directory;

    @Test
    @RealIncus
    void bringsBackAnIncusCluster() {
        drill(IncusCluster::start, UnaryOperator.identity());
    }

    @Test
    @RealIncus
    @RealRestic
    void bringsBackAnIncusClusterFromRestic() throws IOException {
        var repository = new ResticRepository(directory);

        drill(
                IncusCluster::start,
                site -> site.with(repository.location(), repository.variables()));

        assertThat(repository.restic("check", "--read-data").output()).contains("no errors");
    }

    @Test
    @RealIncus
    @RealRestic
    void bringsBackAnIncusClusterOverSftp() throws IOException {
        var repository = new ResticRepository(directory);
        try (var server = new LoopbackSsh(Files.createDirectory(directory.resolve("ssh")))) {
            var location = repository.overSftp(server);

            drill(IncusCluster::start, site -> site.with(location, repository.variables()));
        }
        assertThat(repository.restic("snapshots").output()).contains("/catalog.tar");
    }

    @Test
    @RealIncus
    @DefaultRun
    void bringsBackAWorkingService() {
        List<String> tree;
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var db = DataWorkload.of(cluster, "db").create("default").startWriting();
            tree = db.tree();
            db.stopWriting();
            new RestoreSite(cluster, "m1", directory).backUp("");
        }
        try (var cluster = IncusCluster.start(ClusterOptions.of("n1"))) {
            var site = new RestoreSite(cluster, "n1", directory);
            site.empty();

            assertThat(site.restore(0, "--yes --start")).contains("Restored 2 archives");

            var db = DataWorkload.of(cluster, "db");
            assertThat(db.integrity()).isEqualTo("ok");
            assertThat(db.moment().isOne()).isTrue();
            assertThat(db.tree()).isEqualTo(tree);
        }
    }

    @Test
    @RealPileus
    void bringsBackAClusterOfOurEngine() {
        drill(PileusCluster::start, UnaryOperator.identity());
    }

    private void drill(
            Function<ClusterOptions, RealCluster> start, UnaryOperator<RestoreSite> store) {
        Map<String, JsonNode> before;
        try (var cluster = start.apply(ClusterOptions.size(3).group("fast", "m3"))) {
            var old = store.apply(populate(cluster, "m3"));
            before = old.settings(COMPARED);
            old.backUp("");
        }
        try (var cluster = start.apply(ClusterOptions.of("n1", "n2", "n3"))) {
            var site = store.apply(new RestoreSite(cluster, "n1", directory));
            site.empty();

            assertThat(site.restore(0, "--yes --start"))
                    .contains("Fill the empty profile", "m3 → n3", "Restored 5 archives");

            site.settings(COMPARED)
                    .forEach((path, now) -> assertThat(now).as(path).isEqualTo(before.get(path)));
            assertThat(site.client("list --all-projects -f csv -c nsL").lines())
                    .containsExactlyInAnyOrder(
                            "web,RUNNING,n2", "db,RUNNING,n3", "idle,STOPPED,n1");
            assertThat(site.query("cluster/groups/fast").path("members").toString())
                    .isEqualTo("[\"n3\"]");
            assertFiles(site);
        }
    }

    @Test
    @RealLxd
    @RealIncus
    void bringsAnLxdClusterToIncus() {
        Map<String, JsonNode> before;
        String odd;
        try (var cluster = LxdCluster.start()) {
            // A key that Incus lacks.
            odd =
                    cluster.hasExtension("container_syscall_intercept_finit_module")
                            ? "linux.kernel_modules.load=boot"
                            : "limits.network.priority=3";
            var old = populate(cluster, "m1");
            before = old.settings(COMPARED);
            old.client(
                    """
                    init busybox odd --target m2 -c security.devlxd=false -c ODD
                    snapshot odd before
                    profile create odd
                    profile set odd security.devlxd=false ODD
                    """
                            .replace("ODD", odd));
            old.backUp("");
        }
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            var site = new RestoreSite(cluster, "m1", directory);
            site.empty();

            var output =
                    site.restore(
                            0,
                            "--yes --start --connect "
                                    + cluster.member("m1").address()
                                    + " --token "
                                    + cluster.issueTrustToken("drill"));

            var key = odd.replaceFirst("=.*", "");
            assertThat(output)
                    .contains(
                            "odd will lose keys that the target does not know: %s.".formatted(key));
            for (var path :
                    List.of("instances/odd", "instances/odd/snapshots/before", "profiles/odd")) {
                assertThat(site.query(path).path("config").toString())
                        .contains("\"security.guestapi\":\"false\"")
                        .doesNotContain("devlxd", key);
            }
            // Incus gives a volume no UUID.
            before.forEach((path, old) -> {
                if (path.startsWith("storage-pools/")) {
                    old.withObjectProperty("config").remove("volatile.uuid");
                }
            });
            // Incus gives every new project this feature, which LXD 5.0 lacks.
            Objects.requireNonNull(before.get("projects/shop"))
                    .withObjectProperty("config")
                    .put("features.storage.buckets", "true");
            site.settings(COMPARED)
                    .forEach((path, now) -> assertThat(now).as(path).isEqualTo(before.get(path)));
            assertFiles(site);
        }
    }

    private RestoreSite populate(RealCluster cluster, String third) {
        var site = new RestoreSite(cluster, "m1", directory);
        site.client(
                """
                profile create small
                profile set small limits.processes=200 user.mode=0660
                project create shop -c features.images=false -c limits.instances=1
                profile set default security.idmap.isolated=true --project shop
                profile device add default root disk path=/ pool=default --project shop
                storage volume create default files user.owner=web --target m2
                storage volume create default rows --target THIRD --project shop
                init busybox idle --target m1
                init busybox web --target m2 -p default -p small -c user.note=yes
                init busybox db --target THIRD --project shop
                config device add web files disk pool=default source=files path=/files
                config device add db rows disk pool=default source=rows path=/rows --project shop
                start web
                start db --project shop
                """
                        .replace("THIRD", third));
        site.write("default", "web", "/page", "first");
        site.write("default", "web", "/files/upload", "first");
        site.client(
                """
                query --wait -X POST -d {"name":"before"} /1.0/instances/web/snapshots
                query --wait -X POST -d {"name":"before"} /1.0/storage-pools/default/volumes/custom/files/snapshots?target=m2
                """);
        site.write("default", "web", "/page", "page");
        site.write("default", "web", "/files/upload", "upload");
        site.write("shop", "db", "/rows/table", "rows");
        return site;
    }

    private static void assertFiles(RestoreSite site) {
        assertThat(site.client("exec web -- cat /page /files/upload")).isEqualTo("page\nupload");
        assertThat(site.client("exec db --project shop -- cat /rows/table")).isEqualTo("rows");
        assertThat(site.client("exec db --project shop -- ls -ln /rows/table /bin/busybox").lines())
                .hasSize(2)
                .allMatch(line -> line.matches("\\S+ +1 0 +0 .*"));
        assertThat(
                        site.client(
                                """
                                stop -f web
                                snapshot restore web before
                                config device remove web files
                                storage volume snapshot restore default files before
                                config device add web files disk pool=default source=files path=/files
                                start web idle
                                exec web -- cat /page /files/upload
                                """))
                .isEqualTo("first\nfirst");
    }
}
