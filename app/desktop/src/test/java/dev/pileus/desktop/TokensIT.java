package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.JoinToken;
import dev.pileus.client.JoinTokenCalls;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Any token can be looked at, and is listed with the certificates until it was used or revoked.
@RealIncus
@RealLxd
@RealPileus
@ExtendWith(Desktop.class)
class TokensIT {
    private static final String SILENT = "127.0.0.1:1";

    @TempDir private Path settings;
    private final SceneRobot robot = new SceneRobot();

    @Test
    void onIncus(IncusCluster incus) throws Exception {
        looksAtTokens(incus);
    }

    @Test
    void onLxd(LxdCluster lxd) throws Exception {
        looksAtTokens(lxd);
    }

    @Test
    void onPileus(PileusCluster pileus) throws Exception {
        looksAtTokens(pileus);
    }

    private void looksAtTokens(RealCluster cluster) throws Exception {
        var name = cluster.getClass().getSimpleName();
        try (var window = new LiveConsole(Desktop.fresh(settings))) {
            window.connect(cluster.socket("m1"), image -> !image.certificates().isEmpty());
            var issued = JoinToken.decode(cluster.joinToken("m9"));
            window.run("token.check");
            window.type("#token", "no token at all");
            window.awaitSaid("This is not a token");
            window.type("#token", withAddress(SILENT, issued).encode());
            window.awaitSaid("issued for m9 to join a cluster.");
            window.awaitSaid("presents the certificate of the token");
            window.awaitSaid("Nothing listens at " + SILENT);
            window.photograph("token-check-" + name);
            window.type("#token", cluster.issueTrustToken("laptop"));
            window.awaitSaid("issued for laptop to become a trusted client.");
            robot.push(KeyCode.ESCAPE);

            window.click("#nav-certificates");
            window.awaitSaid("cluster.crt");
            window.awaitSaid("laptop");
            window.photograph("certificates-" + name);
            robot.clickOn("m9");
            window.awaitSaid("Waiting for it to join");
            window.click("#do-expected-revoke");
            awaitNoToken(window);
            window.awaitNotice("The token for m9 is revoked.");
            window.dismissNotices();
            assertThat(window.saidIn("#table-certificates"))
                    .contains("laptop")
                    .doesNotContain("m9");
            assertThat(window.says("Waiting for it to join")).isFalse();
        }
    }

    @Test
    void anExpiredTokenIsMadeAgain(IncusCluster cluster) throws Exception {
        cluster.client("config", "set", "cluster.join_token_expiry=3S");
        try (var window = new LiveConsole(Desktop.fresh(settings))) {
            window.connect(cluster.socket("m1"), image -> !image.groups().isEmpty());
            window.click("#add-member");
            window.click("#join-by-token");
            window.type("#join-name", "m7");
            window.click("#wizard-next");
            window.click("#wizard-next");
            window.awaitSaid("The token for m7 was revoked, or its time is over.");
            cluster.client("config", "unset", "cluster.join_token_expiry");
            window.awaitClickable("#wizard-next");
            // the cluster forgets the token now, and the page moves under the mouse
            Desktop.act(() -> ((Button) window.node("#wizard-next")).fire());
            window.awaitSaid("m7 may join until");
            window.click("#wizard-extra");
            awaitNoToken(window);
        } finally {
            cluster.client("config", "unset", "cluster.join_token_expiry");
        }
    }

    private static void awaitNoToken(LiveConsole window) {
        window.awaitImage(
                "no token",
                Duration.ofSeconds(60),
                image -> JoinTokenCalls.among(image.operations()).isEmpty());
    }

    /// The addresses of the token, and one more.
    private static JoinToken withAddress(String address, JoinToken token) {
        return new JoinToken(
                token.serverName(),
                token.fingerprint(),
                List.of(token.addresses().getFirst(), address),
                token.secret(),
                token.expiresAt());
    }
}
