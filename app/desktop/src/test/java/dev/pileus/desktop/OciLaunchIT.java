package dev.pileus.desktop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.HistoryQuery;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OciRegistry;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Launches a container from an OCI registry that needs a login.
@ExtendWith({Desktop.class, OciRegistry.Installed.class})
@RealIncus
class OciLaunchIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;
    @TempDir private Path folder;

    @Test
    void launchesATypedImageAndKeepsTheLoginToItself() throws Exception {
        try (var registry = new OciRegistry(folder);
                var cluster =
                        IncusCluster.start(
                                ClusterOptions.size(1)
                                        .environment(registry.trustingEnvironment()));
                var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"), image -> image.pending().isEmpty());
            registry.pushBusybox("team/app:1");
            window.imageRemotes.add(new ImageRemote("own", registry.address(), "oci", "", ""));
            var history = new HistoryFolder(settings).of(window.image());
            await("the recording")
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> !history.periods().isEmpty());
            window.run("instance.create");
            window.type("#instance-name", "app");
            window.type("#instance-image", "own:");
            window.awaitSaid("A registry cannot be listed");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            window.type("#instance-image", "own:team/app:1");
            window.click("#instance-machine");
            window.awaitSaid("can only become a container");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            window.click("#instance-machine");
            window.awaitSaid("USER:PASSWORD@127.0.0.1");
            assertThat(window.says(OciRegistry.PASSWORD)).isFalse();
            window.photograph("instance-oci");

            window.click("#wizard-next");

            window.awaitNotice("Created app and started it.");
            assertThat(cluster.client("config", "get", "app", "volatile.container.oci").strip())
                    .isEqualTo("true");
            assertThat(window.says(OciRegistry.PASSWORD)).isFalse();

            window.run("instance.create");
            window.type("#instance-name", "lost");
            window.type("#instance-image", "own:team/absent:1");
            window.awaitSaid("The cluster will get the image");
            window.click("#wizard-next");
            window.awaitSaid("lost was not created.");
            assertThat(window.says(OciRegistry.PASSWORD)).isFalse();
            await("the failure in the history")
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() ->
                            assertThat(history.find(HistoryQuery.ALL, 100).toString())
                                    .contains("team/absent"));
            await("the stored files")
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() ->
                            assertThat(storedBytes().contains(OciRegistry.PASSWORD)).isFalse());
        }
    }

    /// Reads the history and all other files of the console; fails if one vanishes meanwhile.
    private String storedBytes() throws IOException {
        var all = new StringBuilder();
        try (var files = Files.walk(settings)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, ISO_8859_1));
            }
        }
        return all.toString();
    }
}
