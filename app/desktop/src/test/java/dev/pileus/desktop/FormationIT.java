package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.TrustToken;
import dev.pileus.model.cluster.Link;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A server that stands alone becomes a cluster under the open console.
@RealIncus
@RealPileus
@ExtendWith(Desktop.class)
class FormationIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;

    @Test
    void formsAClusterOnIncus(IncusCluster incus) throws Exception {
        formsACluster(incus);
    }

    @Test
    void formsAClusterOnPileus(PileusCluster pileus) throws Exception {
        formsACluster(pileus);
    }

    private static void formsNothing(LiveConsole window, String address, Runnable meanwhile) {
        window.click("#form-cluster");
        window.type("#formation-address", address);
        window.type("#formation-name", "first");
        window.click("#wizard-next");
        window.awaitSaid("Form a cluster with first");
        meanwhile.run();
        window.click("#plan-run");
        await("the outcome").atMost(TIMEOUT).until(() -> !window.notices().isEmpty());
        assertThat(window.notices().getFirst()).doesNotContain("is the first member");
        window.dismissNotices();
    }

    private void formsACluster(RealCluster beside) throws Exception {
        var product = beside.getClass().getSimpleName();
        var alone = beside.startNewcomer("alone");
        try (var window = new LiveConsole(settings)) {
            beside.clientAt("alone", "config", "set", "core.https_address", alone.hostAndPort());
            var added = beside.clientAt("alone", "config", "trust", "add", "console");
            window.connect(added.lines().reduce("", (_, line) -> line), "alone");
            window.photograph("alone-" + product);

            window.click("#form-cluster");
            window.type("#formation-address", "0.0.0.0:8443");
            window.awaitSaid("Enter one address and port that other members can reach");
            window.click("#wizard-cancel");
            // no address of this computer
            formsNothing(window, "192.0.2.77:8443", () -> {});
            formsNothing(window, alone.hostAndPort(), () -> beside.killDaemon("alone"));
            beside.startDaemon("alone");
            window.awaitImage(
                    "the server", TIMEOUT, image -> image.link() instanceof Link.Connected);

            window.click("#form-cluster");
            window.type("#formation-address", alone.hostAndPort());
            window.type("#formation-name", "first");
            // a network of their own for the members
            var inner = alone.hostAndPort().replace("127.0.0.1", "127.0.0.2");
            window.type("#formation-cluster-address", inner);
            window.photograph("formation-" + product);
            window.click("#wizard-next");
            window.awaitSaid("Form a cluster with first");
            window.photograph("formation-plan-" + product);
            window.click("#plan-run");

            await("the outcome").atMost(TIMEOUT).until(() -> !window.notices().isEmpty());
            assertThat(window.notices())
                    .singleElement(InstanceOfAssertFactories.STRING)
                    .startsWith("first is the first member of a cluster.");
            window.awaitImage(
                    "a cluster",
                    TIMEOUT,
                    image ->
                            image.cluster().enabled()
                                    && image.member("first").isPresent()
                                    && image.unread().isEmpty());
            window.photograph("formed-" + product);
            assertThat(beside.clientAt("alone", "cluster", "list", "-f", "csv"))
                    .startsWith("first,");
            assertThat(beside.clientAt("alone", "config", "get", "cluster.https_address"))
                    .isEqualTo(inner);
            assertThat(beside.clientAt("alone", "profile", "show", "default"))
                    .contains("pool: default");
            var token = beside.clientAt("alone", "config", "trust", "add", "later", "-q");
            assertThat(TrustToken.decode(token).expiresAt())
                    .isCloseTo(Instant.now().plus(Duration.ofDays(1)), within(1, ChronoUnit.HOURS));
        } finally {
            beside.dismiss("alone");
        }
    }
}
