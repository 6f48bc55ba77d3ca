package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Backs up the settings, clients and images of a cluster, and finds them on a new one.
class RestoreSettingsIT {
    private static final String SECRET = "hunter2-of-the-test";
    private static final String SCRIPTLET =
            "def instance_placement(request, candidate_members):\n    fail(\"full\")\n";

    @TempDir Path directory;
    private String tenant = "";
    private String image = "";

    @Test
    @RealIncus
    void bringsBackTheSettingsOfAnIncusCluster() throws IOException {
        var before =
                backUp(
                        IncusCluster::start,
                        site -> {
                            site.client(
                                    """
                                    init busybox web --target m1
                                    cluster role add m1 event-hub
                                    config set core.syslog_socket=true --target m1
                                    config set core.proxy_ignore_hosts=old.test oidc.audience=old
                                    network integration create far ovn
                                    """);
                            site.client("network integration set far user.token=" + SECRET);
                            site.cluster()
                                    .client(
                                            "config",
                                            "set",
                                            "instances.placement.scriptlet=" + SCRIPTLET);
                        });
        try (var cluster = IncusCluster.start(ClusterOptions.of("n1"))) {
            var site = new RestoreSite(cluster, "n1", directory);
            assertThat(restore(site, before))
                    .contains("core.proxy_ignore_hosts", "lock you out: oidc.audience");

            var config = config(site);
            assertThat(config.path("instances.placement.scriptlet").asString())
                    .isEqualTo(SCRIPTLET);
            assertThat(config.path("core.syslog_socket").asString()).isEqualTo("true");
            assertThat(config.propertyNames())
                    .doesNotContain("core.proxy_ignore_hosts", "oidc.audience");
            assertThat(cluster.clusterMember("n1").roles()).contains("event-hub");
            assertThat(site.client("list -f csv -c n")).isEqualTo("web");
            assertThat(site.client("network integration get far user.token")).isEqualTo(SECRET);
            refusesWhatItCannotRestore(site);
        }
    }

    @Test
    @RealLxd
    @RealPileus
    void bringsTheSettingsOfLxdToOurEngine() throws IOException {
        var unknown = new ArrayList<>(List.of("core.bgp_asn"));
        var before =
                backUp(
                        LxdCluster::start,
                        site -> {
                            site.client("config set core.bgp_asn=65000");
                            site.client("config set core.bgp_routerid=192.0.2.1 --target m1");
                            if (site.cluster() instanceof LxdCluster lxd
                                    && lxd.hasTrustPassword()) {
                                site.client("config set core.trust_password=" + SECRET);
                                unknown.add("core.trust_password");
                            }
                            backsUpAsATenant(site, "--name=limited");
                        });
        try (var cluster = PileusCluster.start(ClusterOptions.of("n1"))) {
            var site = new RestoreSite(cluster, "n1", directory);
            assertThat(restore(site, before)).contains(unknown);

            assertThat(config(site).has("core.trust_password")).isFalse();
            backsUpAsATenant(site, "limited");
            site.backUp("");
            assertThat(latest(site.folder()).manifest().orElseThrow().files())
                    .contains("images/" + image + ".image", "images/" + image + ".rootfs");
        }
    }

    private interface Preparation {
        void prepare(RestoreSite site) throws IOException;
    }

    /// Returns the records that a restore must bring back.
    private List<JsonNode> backUp(Function<ClusterOptions, RealCluster> start, Preparation more)
            throws IOException {
        var options = ClusterOptions.size(1).failureDomain("m1", "rack7").group("fast", "m1");
        try (var cluster = start.apply(options)) {
            var site = new RestoreSite(cluster, "m1", directory);
            var identity =
                    new ClientCertificates(InstantSource.system(), new SecureRandom()).create("t");
            tenant = identity.fingerprint().hex();
            var certificate = directory.resolve("tenant.crt");
            PemCertificates.write(certificate, identity.chain());
            var trust = cluster instanceof LxdCluster ? "add " : "add-certificate ";
            site.client("project create shop -c restricted=true -c restricted.backups=allow");
            site.client("config trust " + trust + certificate + " --restricted --projects shop");
            site.client("config set user.api_token=" + SECRET + " images.remote_cache_expiry=4");
            site.client("cluster set m1 user.rack=7");
            site.client(
                    "image import " + splitImage() + " --alias golden --project shop role=base");
            image = site.query("images/aliases/golden?project=shop").path("target").asString();
            more.prepare(site);
            site.backUp("");

            var file = Path.of(latest(site.folder()).location()).resolve("settings.json");
            assertThat(file).content().contains(SECRET);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            return records(site);
        }
    }

    private String restore(RestoreSite site, List<JsonNode> before) {
        assertThat(site.restore(4, "--settings --yes")).contains("I trust the clients");

        var output = site.restore(0, "--settings --yes --acknowledge");

        assertThat(output)
                .contains(tenant.substring(0, 12), "project shop", "cluster.https_address")
                .doesNotContain(SECRET);
        assertThat(records(site)).isEqualTo(before);
        assertThat("https://" + config(site).path("cluster.https_address").asString())
                .isEqualTo(String.valueOf(site.cluster().member("n1").address()));
        return output;
    }

    private List<JsonNode> records(RestoreSite site) {
        return List.of(
                only(config(site), "user.api_token", "images.remote_cache_expiry"),
                only(site.query("cluster/members/" + site.member()), "failure_domain", "config"),
                only(site.query("certificates/" + tenant), "name", "restricted", "projects"),
                only(
                        site.query("images/" + image + "?project=shop"),
                        "aliases",
                        "properties",
                        "public",
                        "size"));
    }

    private static JsonNode config(RestoreSite site) {
        var text = site.client("query /1.0?target=" + site.member());
        return Json.mapper().readTree(text).path("config");
    }

    private static JsonNode only(JsonNode record, String... fields) {
        assertThat(record.propertyNames()).contains(fields);
        return ((ObjectNode) record).retain(fields);
    }

    /// A restricted certificate gets a complete backup of its own project.
    private void backsUpAsATenant(RestoreSite site, String name) {
        site.client("storage volume create default " + site.member() + " --project shop");
        var token =
                site.client("config trust add " + name + " --restricted --projects shop")
                        .lines()
                        .toList()
                        .getLast();
        var own = new RestoreSite(site.cluster(), site.member(), directory.resolve(site.member()));
        own.directory().toFile().mkdir();
        var address = site.cluster().member(site.member()).address();

        own.backUp("--project shop --connect " + address + " --token " + token);

        assertThat(latest(own.folder()).items()).anyMatch(one -> one.name().equals(site.member()));
        assertThat(latest(own.folder()).manifest().orElseThrow().omissions())
                .extracting(BackupOmission::reason)
                .containsExactly(BackupOmission.Reason.SETTINGS_HIDDEN);
    }

    private void refusesWhatItCannotRestore(RestoreSite site) throws IOException {
        var backup = latest(site.folder());
        site.client("image delete golden --project shop");
        var rootfs = Path.of(backup.location()).resolve("images/" + image + ".rootfs");
        Files.write(rootfs, new byte[(int) Files.size(rootfs)]);
        assertThat(site.restore(1, "--settings --yes --acknowledge")).contains(image + ".rootfs");
        assertThat(site.query("images?project=shop")).isEmpty();

        site.backUp("--project shop");
        assertThat(site.restore(4, "--settings --backup " + latest(site.folder()).id()))
                .contains("holds no settings");
        assertThat(site.restore(2, "--settings --project shop")).contains("cannot be combined");
    }

    private static StoredBackup latest(Path folder) {
        return new BackupFolder(folder).read("latest");
    }

    /// Returns the paths of a metadata and a root file system tarball.
    private String splitImage() throws IOException {
        Files.writeString(
                directory.resolve("metadata.yaml"),
                "architecture: x86_64\ncreation_date: 1\nproperties: {os: none}\n");
        Files.writeString(directory.resolve("motd"), "golden");
        return tar("metadata.yaml") + " " + tar("motd");
    }

    private String tar(String member) {
        var file = directory.resolve(member + ".tar").toString();
        Command.of("tar", "-cf", file, "-C", directory.toString(), member).output();
        return file;
    }
}
