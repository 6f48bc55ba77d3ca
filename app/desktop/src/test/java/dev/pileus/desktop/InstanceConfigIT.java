package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.yaml.YamlReader;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// An instance is edited in the large editor, and the stock client shows what has arrived.
@RealIncus
@RealContainers
@ExtendWith(Desktop.class)
class InstanceConfigIT {

    @TempDir private Path settings;

    @Test
    void valuesArriveAsTypedAndHiddenKeysStay(IncusCluster incus) throws Exception {
        incus.launch("web", "m1", "-c", "user.prompt=\033[31m>");
        try (var window = LiveConsole.on(incus, settings, ClusterImage::isRead)) {
            var before = config(incus);
            var web = new Entity.Instance("default", "web");
            var form = new FormGestures(window);
            form.open(web, "yaml");
            assertThat(form.yaml()).contains("user.prompt").doesNotContain("volatile");
            var edited =
                    form.yaml()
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
            form.editYaml(_ -> edited);
            window.photographInAllLooks("instance-config");
            window.type("#form-search", "volatile");
            window.awaitSaid("volatile.uuid");
            window.click("#form-section-yaml");
            assertThat(form.yaml()).isEqualTo(edited);
            form.save();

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
}
