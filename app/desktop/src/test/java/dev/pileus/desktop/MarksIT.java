package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.JoinTokenCalls;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A connection can be marked as production, where everything is asked, or as read-only.
@RealIncus
@RealPileus
@ExtendWith(Desktop.class)
class MarksIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String QUESTION = "a production cluster.";

    @TempDir private Path settings;

    @Test
    void aClusterHasANameOfItsOwnThatCanBeChanged(PileusCluster pileus) throws Exception {
        try (var window = open(pileus)) {
            var context = FxThread.ask(() -> window.console().current().orElseThrow().context());
            assertThat(ConnectionNames.obvious(context.connection()))
                    .matches("cluster-[0-9a-f]{4}");

            window.run("connect.rename");
            window.type("#connect-book-name-0", "tokyo");
            window.click("#connect-book-rename-0");

            await().atMost(TIMEOUT).until(() -> FxThread.ask(context::clusterName).equals("tokyo"));
            assertThat(window.services().book().named("tokyo")).isPresent();
        }
    }

    @Test
    void asksForEveryChangeInProduction(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            window.run("connect.mark");
            window.click("#mark-production");
            window.photograph("connection-mark");
            window.click("#wizard-next");
            window.awaitSaid("Production");
            await("the mark is kept for the next time")
                    .atMost(TIMEOUT)
                    .until(() ->
                            window.services().book().connections().stream()
                                    .anyMatch(saved -> saved.mark().isProduction()));
            window.run("profile.create");
            window.type("#creation-name", "web");
            window.click("#wizard-next");
            window.awaitSaid(QUESTION);
            window.photograph("plan-production");
            window.click("#plan-cancel");
            window.click("#wizard-cancel");

            editsAMember(cluster, window);
            makesAndRevokesAToken(window);
            replacesTheCertificate(cluster, window);
        }
    }

    private static void editsAMember(RealCluster cluster, LiveConsole window) {
        window.clickCard("m2");
        window.openTab("config");
        var text = (CodeArea) window.node("#config-text");
        await("the text")
                .atMost(TIMEOUT)
                .until(() -> FxThread.ask(text::getText).contains("description:"));
        FxThread.run(() ->
                text.replaceText(
                        text.getText().replaceFirst("description:.*", "description: asked")));
        window.awaitSaid(QUESTION);
        assertThat(window.node("#config-apply").isDisabled()).isTrue();
        window.photograph("member-config-production");
        window.click("#config-agreement");
        window.click("#config-apply");
        window.awaitSaid("Applied.");
        cluster.client("cluster", "set", "m2", "--property", "description=");
    }

    private static void makesAndRevokesAToken(LiveConsole window) {
        window.click("#add-member");
        window.click("#join-by-token");
        window.type("#join-name", "m8");
        window.click("#wizard-next");
        window.awaitSaid(QUESTION);
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.photograph("join-production");
        window.click("#wizard-agreement");
        window.click("#wizard-next");
        window.awaitSaid("m8 may join until");
        window.click("#wizard-cancel");
        window.awaitImage(
                "a token", TIMEOUT, image -> !JoinTokenCalls.among(image.operations()).isEmpty());
        window.act("expected.revoke", new Entity.ExpectedMember("m8"));
        window.awaitSaid(QUESTION);
        window.click("#plan-acknowledgement");
        window.click("#plan-run");
        window.awaitNotice("The token for m8 is revoked.");
    }

    private static void replacesTheCertificate(RealCluster cluster, LiveConsole window) {
        var before = cluster.fingerprint();
        window.run("cluster.certificate");
        window.click("#wizard-next");
        window.awaitSaid(QUESTION);
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.photograph("certificate-production");
        window.click("#wizard-cancel");
        assertThat(cluster.fingerprint()).isEqualTo(before);
    }

    /// Nothing can be changed by accident over a connection that is only for looking.
    @Test
    void changesNothingOverAReadOnlyConnection(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            window.run("connect.mark");
            window.click("#mark-read-only");
            window.click("#wizard-next");
            window.run("profile.create");
            window.awaitNotice("This connection is marked read-only");
            assertThat(window.console().shell().dialog().get()).isEmpty();
            window.dismissNotices();
            window.act("member.evacuate", new Entity.Member("m1"));
            window.awaitNotice("This connection is marked read-only");
            window.run("connect.mark");
            window.click("#mark-read-only");
            window.click("#wizard-next");
            window.run("profile.create");
            window.awaitClickable("#creation-name");
        }
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(
                cluster, settings, image -> !image.definitions().projects().isEmpty());
    }
}
