package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealLxd;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// LXD 5.0 does not say to which project profiles and images belong.
@RealLxd
@ExtendWith(Desktop.class)
class InstancesOnLxdIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final InstanceKey WEB = new InstanceKey("default", "web");

    @TempDir private Path settings;

    @Test
    void foreseesThePlaceWithinAGroup(LxdCluster lxd) throws Exception {
        lxd.tidy();
        lxd.client("cluster", "group", "create", "edge");
        lxd.client("cluster", "group", "assign", "m2", "default,edge");
        try (var window =
                LiveConsole.on(
                        lxd, settings, image -> image.isRead() && image.groups().size() > 1)) {
            window.run("instance.create");
            window.choose("#instance-target", "@edge");
            assertThat(window.texts("#wizard", ".field-note"))
                    .anyMatch(note -> note.contains("m2"));
        } finally {
            lxd.client("cluster", "group", "assign", "m2", "default");
            lxd.client("cluster", "group", "delete", "edge");
        }
    }

    @Test
    void comeAndGo(LxdCluster lxd) throws Exception {
        lxd.tidy();
        try (var window =
                LiveConsole.on(lxd, settings, image -> !image.definitions().profiles().isEmpty())) {
            window.run("instance.create");
            window.type("#instance-name", "web");
            window.type("#instance-image", RealCluster.IMAGE);
            window.photograph("instance-new-lxd");
            window.click("#wizard-next");
            window.awaitImage(
                    "web runs",
                    TIMEOUT,
                    image -> image.instance(WEB).filter(Instance::isRunning).isPresent());

            lxd.client("config", "set", "web", "security.protection.delete", "yes");
            window.awaitImage(
                    "its protection",
                    TIMEOUT,
                    image ->
                            image.instance(WEB).orElseThrow().expandedConfig().values().stream()
                                    .anyMatch("yes"::equals));
            window.act("instance.delete", new Entity.Instance("default", "web"));
            window.awaitSaid("web: protected against deletion.");
            assertThat(window.node("#plan-run").isDisabled()).isTrue();
            window.photograph("instance-protected");
            lxd.client("config", "set", "web", "security.protection.delete", "false");
            window.click("#plan-acknowledgement");
            window.click("#plan-run");
            window.awaitNotice("web is deleted.");
        }
    }
}
