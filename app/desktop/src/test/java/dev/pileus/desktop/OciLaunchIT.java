package dev.pileus.desktop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.remotes.internal.ImageRemote;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OciRegistry;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Launches a container from an OCI registry that needs a login.
@ExtendWith({Desktop.class, OciRegistry.Installed.class})
@RealIncus
class OciLaunchIT {
    @TempDir private Path settings;
    @TempDir private Path folder;

    @Test
    void launchesATypedImageAndKeepsTheLoginToItself() throws Exception {
        try (var registry = new OciRegistry(folder);
                var cluster =
                        IncusCluster.start(
                                ClusterOptions.size(1)
                                        .environment(registry.trustingEnvironment()));
                var window =
                        LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
            registry.pushBusybox("team/app:1");
            window.imageRemotes.add(new ImageRemote("own", registry.address(), "oci", "", ""));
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
        }
        try (var files = Files.walk(settings)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                assertThat(file).content(ISO_8859_1).doesNotContain(OciRegistry.PASSWORD);
            }
        }
    }
}
