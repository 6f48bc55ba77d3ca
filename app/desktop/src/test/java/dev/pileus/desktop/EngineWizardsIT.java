package dev.pileus.desktop;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The wizards for pools and networks offer our engine's drivers.
@RealPileus
@RealBtrfs
@ExtendWith(Desktop.class)
class EngineWizardsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir private Path settings;

    @Test
    void createsABtrfsPoolAndAMacvlanNetwork() throws Exception {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1).inNamespaces());
                var window =
                        LiveConsole.on(
                                cluster,
                                settings,
                                image -> !image.definitions().pools().isEmpty())) {
            window.run("pool.create");
            window.type("#definition-name", "fast");
            window.click("#wizard-next");
            window.type("#size-m1", "256MiB");
            window.photograph("pool-btrfs-engine");
            window.click("#wizard-next");
            window.click("#plan-run");
            window.awaitImage(
                    "the pool",
                    TIMEOUT,
                    image ->
                            image.definitions()
                                    .pool("fast")
                                    .filter(pool ->
                                            pool.status().equals("Created")
                                                    && pool.driver().equals("btrfs"))
                                    .isPresent());
            window.dismissNotices();

            window.run("network.create");
            window.type("#definition-name", "lan");
            window.choose("#definition-type", "macvlan");
            window.click("#wizard-next");
            window.type("#parent-m1", "eth0");
            window.photograph("network-macvlan-engine");
            window.click("#wizard-next");
            window.click("#plan-run");
            window.awaitImage(
                    "the network",
                    TIMEOUT,
                    image ->
                            image.definitions()
                                    .network("default", "lan")
                                    .filter(network -> network.status().equals("Created"))
                                    .isPresent());
        }
    }
}
