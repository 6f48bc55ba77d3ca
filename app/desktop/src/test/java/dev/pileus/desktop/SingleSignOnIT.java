package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.Remote;
import dev.pileus.client.remotes.StockClient;
import dev.pileus.model.cluster.Link;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealProvider;
import dev.pileus.testkit.StandInProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Logs in through the window, on Incus with a real identity provider.
@RealIncus
@ExtendWith({RealProvider.Installed.class, Desktop.class})
class SingleSignOnIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String ENDED = "Your login to company has ended.";

    @TempDir private Path settings;
    @TempDir private Path providerFiles;

    @Test
    void keepsAWizardsInputAcrossARevokedLogin(@OwnCluster("m1") IncusCluster incus)
            throws Exception {
        try (var provider = RealProvider.start(providerFiles, Duration.ofSeconds(10));
                var window =
                        new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()))) {
            provider.serverKeys()
                    .forEach((key, value) -> incus.client("config", "set", key + "=" + value));
            connect(window, incus, provider);

            window.run("group.create");
            window.type("#group-name", "half-typed");
            provider.revokeAll();
            window.awaitImage(
                    "the end of the login",
                    TIMEOUT,
                    image -> image.link() instanceof Link.Interrupted);
            window.awaitSaid(ENDED);
            // Only the localised text has the full stop.
            window.awaitSaid("or the login has ended.");
            window.photographInAllLooks("sign-on-ended");

            window.click("#banner-choice");
            var cancelled = code(window);
            window.click("#sign-on-cancel");
            window.click("#banner-choice");
            assertThat(code(window)).isNotEqualTo(cancelled);
            window.photographInAllLooks("sign-on-again");
            provider.approve(code(window));
            window.awaitImage(
                    "the new login", TIMEOUT, image -> image.link() instanceof Link.Connected);
            window.click("#wizard-next");
            window.awaitImage(
                    "the group",
                    TIMEOUT,
                    image ->
                            image.groups().stream()
                                    .anyMatch(group -> group.name().equals("half-typed")));
            assertThat(window.says(ENDED)).isFalse();

            window.run("connect.logout");
            window.awaitSaid(ENDED);
        }
    }

    @Test
    void explainsEachFailedLoginToAStockRemote(@OwnCluster("m1") IncusCluster incus)
            throws Exception {
        var remote =
                new Remote(
                        "company",
                        StockClient.INCUS,
                        List.of(Endpoint.parse(incus.member("m1").hostAndPort())),
                        "",
                        Remote.Authentication.SINGLE_SIGN_ON,
                        Optional.empty(),
                        Optional.empty(),
                        true,
                        settings.resolve("config.yml"));
        try (var provider = StandInProvider.start();
                var window =
                        new LiveConsole(
                                settings, () -> new FoundRemotes(List.of(remote), List.of()))) {
            incus.client(
                    "config", "set", "oidc.issuer=" + provider.issuer(), "oidc.client.id=incus");
            window.run("connect.add");
            window.awaitSaid("single sign-on");
            window.click("#wizard-next");
            window.type("#connect-expected", incus.fingerprint());
            window.click("#wizard-next");
            assertThat(code(window)).isEqualTo(StandInProvider.CODE);

            provider.answerOnce("/token", 400, "{\"error\":\"expired_token\"}");
            window.awaitSaid("The code was not confirmed in time");
            window.photographInAllLooks("sign-on-expired");
            window.click("#sign-on-again");

            // Incus cannot verify the tokens of the stand-in.
            provider.approve();
            window.awaitSaid("The server rejects the token");
            window.photograph("sign-on-refused");
            window.click("#wizard-remedy");
            assertThat(code(window)).isEqualTo(StandInProvider.CODE);
        }
    }

    private static void connect(LiveConsole window, IncusCluster incus, RealProvider provider)
            throws Exception {
        window.run("connect.add");
        window.click("#connect-way-address");
        window.type("#connect-address", incus.member("m1").hostAndPort());
        window.click("#wizard-next");
        window.type("#connect-expected", incus.fingerprint());
        window.click("#wizard-next");
        window.click("#connect-trust-sign-on");
        window.photographInAllLooks("sign-on-offered");
        window.click("#wizard-next");
        var code = code(window);
        window.photographInAllLooks("sign-on-code");
        provider.approve(code);
        window.type("#connect-name", "company");
        window.click("#wizard-next");
        window.awaitImage("the members", TIMEOUT, image -> !image.members().isEmpty());
    }

    private static String code(LiveConsole window) {
        window.awaitSaid("Waiting for your login.");
        return window.texts("#sign-on-code", ".mono").getFirst();
    }
}
