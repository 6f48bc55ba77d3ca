package dev.pileus.model.settings.access;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.Product;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.tokens.JoinInstructions;
import dev.pileus.model.settings.certificates.CertificateChange;
import dev.pileus.model.settings.certificates.CertificateReplacement;
import dev.pileus.model.settings.certificates.CertificateReplacement.Presented;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealLxd;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Takes the ways into a cluster that differ between the versions of LXD.
@RealLxd
class LxdAccessIT {
    private static final List<InstanceKey> WEB = List.of(new InstanceKey("blue", "web"));

    @Test
    void aServerJoinsByPreseedAfterTheCertificateIsReplaced(@OwnCluster LxdCluster cluster)
            throws Exception {
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var time = InstantSource.system();
            var next = CertificateReplacement.generate(console.image(), time, new SecureRandom());
            var presented = new HashMap<String, Presented>();
            console.run(
                    CertificateChange.of(
                            Fingerprint.parse(cluster.fingerprint()),
                            next,
                            console.image(),
                            new CertificateChange.Client(time, _ -> {}, presented::putAll),
                            (_, _) -> {},
                            "",
                            new StockCommands(console.image().server().product(), "")));
            assertThat(presented).isEqualTo(Map.of("m1", Presented.NEW, "m2", Presented.NEW));
            assertThat(cluster.fingerprint()).isEqualTo(next.fingerprint().hex());

            var newcomer = cluster.startNewcomer("m3");
            var instructions =
                    new JoinInstructions(Product.LXD, cluster.joinToken("m3"), List.of());
            Command.of(cluster.daemonProgram().toString(), "init", "--preseed")
                    .in(Map.of("LXD_DIR", newcomer.stateDir().toString()))
                    .reading(instructions.preseed(newcomer.hostAndPort()))
                    .output();

            console.awaitImage(image -> image.member("m3").isPresent());
        }
        cluster.awaitOnline();
        try (var client = Peers.overHttps(cluster, "m3")) {
            assertThat(client.members().list())
                    .map(ClusterMember::serverName)
                    .containsExactlyInAnyOrder("m1", "m2", "m3");
        }
    }

    @Test
    void aLimitedClientSeesAndChangesItsProjectAlone(@OwnCluster("m1") LxdCluster cluster)
            throws Exception {
        cluster.lxc("project", "create", "blue", "-c", "features.profiles=false");
        cluster.lxc("init", "--empty", "web", "--project", "blue");
        cluster.lxc("init", "--empty", "hidden");
        cluster.lxc("storage", "volume", "create", "default", "data", "--project", "blue");
        cluster.lxc("storage", "volume", "snapshot", "default", "data", "s0", "--project", "blue");

        var restricted = Peers.overHttps(cluster, "m1", "--restricted", "--projects=default,blue");
        try (var console = new LiveRequests(restricted)) {
            console.awaitImage(image -> image.isRestricted() && image.instances().size() == 2);
            console.run(new InstanceRequest.Snapshot(WEB, "by-certificate"));
            assertThat(restricted.instances().listBackups("blue", "web")).isEmpty();
            var data = restricted.volumes().list("blue", "default").getFirst();
            assertThat(restricted.volumes().snapshots("default", data)).containsExactly("s0");

            cluster.lxc("config", "trust", "remove", restricted.certificate().orElseThrow().hex());
            console.awaitImage(
                    image -> image.link() instanceof Link.Interrupted(Trouble.NotTrusted _, var _));
        }
        if (cluster.hasExtension("access_management_tls")) {
            followsTheRightsOfAnIdentity(cluster);
        }
    }

    private static void followsTheRightsOfAnIdentity(LxdCluster cluster) throws Exception {
        cluster.lxc("auth", "group", "create", "ops");
        cluster.lxc("auth", "group", "permission", "add", "ops", "project", "blue", "viewer");
        var token = cluster.lxc("auth", "identity", "create", "tls/kim", "--group", "ops", "-q");
        var client =
                ServerClient.open(
                        ClientSettings.https(
                                List.of(Endpoint.parse(cluster.member("m1").address().toString())),
                                ServerTrust.pinned(Fingerprint.parse(cluster.fingerprint())),
                                new ClientCertificates(InstantSource.system(), new SecureRandom())
                                        .create("kim")));
        client.certificates().addWithToken(token.lines().toList().getLast());
        try (var console = new LiveRequests(client);
                var admin = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var image =
                    console.awaitImage(now ->
                            IdentityView.of(now) == IdentityView.Extent.PARTIAL
                                    && !now.instances().isEmpty());
            assertThat(image.instances()).map(Instance::name).containsExactly("web");
            var snapshot = new InstanceRequest.Snapshot(WEB, "by-identity");
            assertThat(said(console.plan(snapshot).obstacles()))
                    .contains("lacks can_manage_snapshots on web");

            cluster.lxc("auth", "group", "permission", "add", "ops", "project", "blue", "operator");
            await().atMost(LiveRequests.TIMEOUT)
                    .until(() -> {
                        console.awaitImage(_ -> true);
                        return console.plan(snapshot).obstacles().isEmpty();
                    });
            console.run(snapshot);

            assertThat(admin.awaitImage(now -> !now.certificates().isEmpty()).certificates())
                    .filteredOn(one -> one.name().equals("kim"))
                    .map(Certificate::description)
                    .containsExactly("ops");
        }
    }
}
