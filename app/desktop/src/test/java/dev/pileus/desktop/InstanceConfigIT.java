package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.yaml.YamlReader;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import javafx.scene.input.KeyCode;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// An instance is edited in the large editor, and the stock client shows what has arrived.
@RealIncus
@RealContainers
@ExtendWith(Desktop.class)
class InstanceConfigIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SMALL = "#config-text";
    private static final String LARGE = "#config-large-text";

    @TempDir private Path settings;

    @Test
    void valuesArriveAsTypedAndHiddenKeysStay(IncusCluster incus) throws Exception {
        incus.launch("web", "m1", "-c", "user.prompt=\033[31m>");
        try (var window = LiveConsole.on(incus, settings, ClusterImage::isRead)) {
            var before = config(incus);
            var web = new Entity.Instance("default", "web");
            Desktop.act(() -> window.console().shell().selection().select(web));
            window.openTab("config");
            await().atMost(TIMEOUT).until(() -> text(window, SMALL).contains("user.prompt"));
            assertThat(text(window, SMALL)).doesNotContain("volatile");
            window.photographInAllLooks("instance-config");
            window.click("#config-volatile");
            assertThat(text(window, SMALL)).contains("volatile.uuid");
            window.click("#config-volatile");

            window.click("#config-enlarge");
            var edited =
                    text(window, LARGE)
                            .replace("config:\n", "config:\n  user.release: 24.10\n")
                            .replace(
                                    "devices: {}",
                                    """
                                    devices:
                                      zero:
                                        type: unix-char
                                        source: /dev/zero
                                        path: /dev/extra
                                        mode: 0660\
                                    """);
            Desktop.act(() -> ((CodeArea) window.node(LARGE)).replaceText(edited));
            assertThat(window.node(LARGE).getBoundsInLocal().getWidth()).isGreaterThan(900);
            window.photographInAllLooks("instance-config-large");
            window.click(LARGE);
            window.robot().push(KeyCode.ESCAPE);
            Desktop.settle();
            assertThat(window.console().shell().dialog().get()).isEmpty();
            assertThat(text(window, SMALL)).isEqualTo(edited);
            window.click("#config-enlarge");
            window.click("#config-large-apply");
            window.awaitSaid("Applied.");

            assertThat(incus.client("config", "device", "get", "web", "zero", "mode").strip())
                    .isEqualTo("0660");
            assertThat(config(incus))
                    .containsAllEntriesOf(before)
                    .containsEntry("user.release", "24.10");
        }
    }

    private static Map<String, String> config(RealCluster cluster) {
        var config = new TreeMap<String, String>();
        YamlReader.read(cluster.client("config", "show", "web"))
                .get("config")
                .entries()
                .forEach((key, value) -> config.put(key, value.text()));
        return config;
    }

    private static String text(LiveConsole window, String area) {
        return FxThread.ask(() -> ((CodeArea) window.node(area)).getText());
    }
}
