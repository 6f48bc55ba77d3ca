package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A profile and a network that a running container uses are edited in the window.
@RealIncus
@ExtendWith(Desktop.class)
class SharedConfigIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String NETWORK = "editbr0";

    @TempDir private Path settings;

    @Test
    void showsWhatInstancesLoseAndUndoesIt() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1).inNamespaces())) {
            cluster.client("network", "create", NETWORK, "ipv4.address=none", "ipv6.address=none");
            cluster.client("profile", "create", "web");
            cluster.client(
                    "profile",
                    "device",
                    "add",
                    "web",
                    "eth1",
                    "nic",
                    "name=eth1",
                    "network=" + NETWORK);
            cluster.launch("web1", "m1", "-p", "default", "-p", "web");
            try (var window =
                    LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
                apply(
                        window,
                        new Entity.Profile("default", "web"),
                        "eth1",
                        text -> text.replaceFirst("(?s)devices:.*", "devices: {}"));
                window.awaitSaid("1 instance will lose the network interface eth1.");
                window.photographInAllLooks("profile-edit-plan");
                assertThat(interfaces(cluster)).contains("eth1");
                confirm(window);
                assertThat(interfaces(cluster)).doesNotContain("eth1");
                undo(window);
                await().atMost(TIMEOUT).until(() -> text(window).contains("eth1"));
                assertThat(interfaces(cluster)).contains("eth1");

                window.dismissNotices();
                apply(
                        window,
                        new Entity.Network("default", NETWORK),
                        "ipv4",
                        text -> text.replace("config:", "config:\n  bridge.mtu: 1400"));
                window.awaitSaid("1 instance may lose connections through " + NETWORK);
                confirm(window);
                assertThat(cluster.client("network", "show", NETWORK)).contains("1400");
                undo(window);
                await().atMost(TIMEOUT).until(() -> !text(window).contains("1400"));
            }
        }
    }

    private static String interfaces(RealCluster cluster) {
        return cluster.client("exec", "web1", "--", "cat", "/proc/net/dev");
    }

    private static void apply(
            LiveConsole window, Entity entity, String loaded, UnaryOperator<String> edit) {
        Desktop.act(() -> window.console().shell().showSuccessesFor(Duration.ofHours(1)));
        var form = new FormGestures(window);
        form.open(entity, "yaml");
        await().atMost(TIMEOUT).until(() -> text(window).contains(loaded));
        form.editYaml(edit);
        form.review();
    }

    private static void confirm(LiveConsole window) {
        new FormGestures(window).confirm();
    }

    private static void undo(LiveConsole window) {
        // In the editor, the shortcut undoes typing.
        window.click("#form-section-yaml");
        window.robot().push(KeyCode.SHORTCUT, KeyCode.Z);
        window.click("#plan-run");
    }

    private static String text(LiveConsole window) {
        return new FormGestures(window).yaml();
    }
}
