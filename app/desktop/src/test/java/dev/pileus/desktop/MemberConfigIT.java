package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The document of a member is edited beside the map.
@RealIncus
@RealPileus
@ExtendWith(Desktop.class)
class MemberConfigIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;

    @Test
    void editsAMemberAsYamlOnIncus(IncusCluster incus) throws Exception {
        editsAMemberAsYaml(incus);
    }

    @Test
    void editsAMemberAsYamlOnPileus(PileusCluster pileus) throws Exception {
        editsAMemberAsYaml(pileus);
    }

    private void editsAMemberAsYaml(RealCluster cluster) throws Exception {
        try (var window = LiveConsole.on(cluster, settings, image -> !image.groups().isEmpty())) {
            window.clickCard("m2");
            window.openTab("config");
            await("the text").atMost(TIMEOUT).until(() -> text(window).contains("description:"));
            write(window, text(window).replaceFirst("description:.*", "description: [typo"));
            window.awaitSaid("A bracket is not closed");
            write(window, "descripton: rack 7\n");
            window.awaitSaid("Line 1: \"descripton\" is not a known key.");

            window.click("#config-enlarge");
            window.click("#config-large-text");
            assertThat(window.node("#config-large-text").getBoundsInLocal().getWidth())
                    .isGreaterThan(900);
            window.robot().push(KeyCode.ESCAPE);
            Desktop.settle();
            assertThat(window.console().shell().dialog().get()).isEmpty();
            assertThat(text(window)).contains("rack 7");
            window.click("#config-reload");
            await("the text").atMost(TIMEOUT).until(() -> text(window).contains("description:"));
            cluster.client("cluster", "set", "m2", "user.by=another");
            write(window, text(window).replaceFirst("description:.*", "description: mine"));
            window.click("#config-apply");
            window.awaitSaid("The configuration has changed on the server");
            assertThat(text(window)).contains("description: mine");
            assertThat(window.node("#config-other").getBoundsInLocal().getHeight())
                    .isGreaterThan(150);
            window.photograph("member-config-" + cluster.getClass().getSimpleName());
            assertThat(cluster.clusterMember("m2").config()).containsEntry("user.by", "another");

            window.click("#config-apply");
            window.awaitSaid("Applied.");
            assertThat(cluster.clusterMember("m2").description()).isEqualTo("mine");
            assertThat(cluster.clusterMember("m2").config()).doesNotContainKey("user.by");

            window.openTab("state");
            window.awaitSaid("Memory");
            window.photograph("member-state-" + cluster.getClass().getSimpleName());
            window.openTab("config");
            write(window, text(window).replaceFirst("description:.*", "description: ''"));
            window.click("#config-apply");
            window.awaitSaid("Applied.");

            var role = "roles:\n$1- 'event-hub'\n$1";
            write(
                    window,
                    text(window)
                            .replace("roles: []", "roles: [event-hub]")
                            .replaceFirst("roles:\n( *)(?=- database)", role));
            window.click("#config-apply");
            window.awaitSaid("Changed m2: roles + event-hub");
            await("the server's text")
                    .atMost(TIMEOUT)
                    .until(() -> text(window).contains("- event-hub"));
            cluster.client("cluster", "role", "remove", "m2", "event-hub");
        }
    }

    private static String text(LiveConsole window) {
        return FxThread.ask(() -> ((CodeArea) window.node("#config-text")).getText());
    }

    private static void write(LiveConsole window, String text) {
        FxThread.run(() -> ((CodeArea) window.node("#config-text")).replaceText(text));
        Desktop.settle();
    }
}
