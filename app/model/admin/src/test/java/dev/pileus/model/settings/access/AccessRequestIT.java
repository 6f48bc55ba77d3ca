package dev.pileus.model.settings.access;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.TrustToken;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class AccessRequestIT {

    private static final ClientScope DEFAULT_ONLY = ClientScope.only(List.of("default"));

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void issuesRestrictsAndRevokes(IncusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 {
        @Test
        void issuesRestrictsAndRevokes(Incus6Cluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void issuesRestrictsAndRevokes(LxdCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus {
        @Test
        void issuesRestrictsAndRevokes(PileusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    private static void check(RealCluster cluster) throws Exception {
        try (var console = new LiveRequests(Peers.overHttps(cluster, "m1"));
                var guest = stranger(cluster)) {
            var expiry =
                    console.run(
                            SettingsRequest.of(
                                    console.image(), ServerKeys.TRUST_TOKEN_EXPIRY, "1H"));
            console.run(new AccessRequest.IssueToken("guest", DEFAULT_ONLY));
            var open = awaitToken(console, "guest");
            console.undo(expiry);
            assertThat(open.scope()).isEqualTo(DEFAULT_ONLY);
            assertThat(open.token().expiresAt()).isNotEqualTo(TrustToken.NEVER);
            assertThat(
                            said(
                                    console.plan(
                                                    new AccessRequest.IssueToken(
                                                            "guest", ClientScope.FULL))
                                            .obstacles()))
                    .contains("already open");

            var late = console.plan(new AccessRequest.RevokeTrustToken(open.operation(), "guest"));
            guest.certificates().addWithToken(open.token().encode());
            assertThat(said(console.attempt(late).remarks())).contains("may have been used");

            restrictAndRevoke(cluster, console, guest);
            revokeTokens(cluster, console, guest);
            guards(console);
        }
    }

    private static void restrictAndRevoke(
            RealCluster cluster, LiveRequests console, ServerClient guest) {
        var fingerprint = guest.certificate().orElseThrow().hex();
        console.awaitImage(image -> scope(image, fingerprint).equals(Optional.of(DEFAULT_ONLY)));
        awaitAdministrator(guest, false);

        var lift = new AccessRequest.RestrictClient(fingerprint, DEFAULT_ONLY, ClientScope.FULL);
        var lifted = console.run(lift);
        awaitAdministrator(guest, true);
        console.undo(lifted);
        awaitAdministrator(guest, false);
        console.type(cluster, lift);
        awaitAdministrator(guest, true);

        console.type(cluster, new AccessRequest.RevokeClient(fingerprint));
        await().atMost(LiveRequests.TIMEOUT).until(() -> !guest.server().get().isTrusted());
    }

    private static void revokeTokens(
            RealCluster cluster, LiveRequests console, ServerClient guest) {
        console.type(cluster, new AccessRequest.IssueToken("typed", DEFAULT_ONLY));
        var typed = awaitToken(console, "typed");
        assertThat(typed.scope()).isEqualTo(DEFAULT_ONLY);
        console.type(cluster, new AccessRequest.RevokeTrustToken(typed.operation(), "typed"));

        console.run(new AccessRequest.IssueToken("unwanted", ClientScope.FULL));
        var unwanted = awaitToken(console, "unwanted");
        console.run(new AccessRequest.RevokeTrustToken(unwanted.operation(), "unwanted"));
        console.awaitImage(image -> OpenToken.in(image).isEmpty());
        assertThatThrownBy(() -> guest.certificates().addWithToken(unwanted.token().encode()))
                .isInstanceOf(ClientException.class);
    }

    private static void guards(LiveRequests console) {
        var member =
                console.image().certificates().stream()
                        .filter(one -> one.type().equals("server"))
                        .findFirst()
                        .orElseThrow();
        assertThat(
                        said(
                                console.plan(new AccessRequest.RevokeClient(member.fingerprint()))
                                        .obstacles()))
                .contains("certificate of a server");

        var own = console.client.certificate().orElseThrow().hex();
        assertThat(
                        console.plan(
                                        new AccessRequest.RestrictClient(
                                                own, ClientScope.FULL, DEFAULT_ONLY))
                                .acknowledgement())
                .isPresent();
        var revocation = console.plan(new AccessRequest.RevokeClient(own));
        assertThat(revocation.acknowledgement()).isPresent();
        PlanCase.assertTranslated(revocation);
        console.run(revocation);
        await().atMost(LiveRequests.TIMEOUT)
                .until(() -> !console.client.server().get().isTrusted());
    }

    /// Servers show their address to administrators alone.
    private static void awaitAdministrator(ServerClient guest, boolean wanted) {
        await().atMost(LiveRequests.TIMEOUT)
                .until(() ->
                        guest.server().get().config().containsKey("core.https_address") == wanted);
    }

    private static Optional<ClientScope> scope(ClusterImage image, String fingerprint) {
        return TrustedClient.find(image, fingerprint).map(client -> ClientScope.of(client.entry()));
    }

    private static OpenToken awaitToken(LiveRequests console, String name) {
        var image =
                console.awaitImage(
                        now -> OpenToken.in(now).stream().anyMatch(one -> one.name().equals(name)));
        return OpenToken.in(image).stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static ServerClient stranger(RealCluster cluster) {
        var identity =
                new ClientCertificates(InstantSource.system(), new SecureRandom()).create("guest");
        var endpoint = Endpoint.parse(cluster.member("m1").address().toString());
        return ServerClient.open(
                ClientSettings.https(
                        List.of(endpoint),
                        ServerTrust.pinned(Fingerprint.parse(cluster.fingerprint())),
                        identity));
    }
}
