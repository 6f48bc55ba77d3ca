package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The table and the inspector show the addresses of instances, which no event reports.
@RealIncus
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class InstanceAddressesIT {
    @TempDir private Path settings;

    @Test
    void followsAddressesOnIncus(IncusCluster incus) throws Exception {
        followsAddresses(incus);
    }

    @Test
    void followsAddressesOnPileus(PileusCluster pileus) throws Exception {
        followsAddresses(pileus);
    }

    private void followsAddresses(RealCluster cluster) throws Exception {
        cluster.tidy();
        cluster.launch("web", "m2");
        ip(cluster, "link add eth9 type bridge");
        ip(cluster, "address add 192.0.2.7/24 dev eth9");
        try (var window =
                LiveConsole.on(cluster, settings, image -> !image.instances().isEmpty())) {
            window.click("#nav-instances");
            window.awaitSaid("192.0.2.7");

            window.click("#nav-images");
            Desktop.act(() ->
                    window.console()
                            .shell()
                            .selection()
                            .select(new Entity.Instance("default", "web")));
            ip(cluster, "address add 192.0.2.8/24 dev eth9");
            window.awaitSaid("192.0.2.7, 192.0.2.8");

            cluster.client("stop", "--force", "web");
            window.awaitSaid("Stopped · Container");
            assertThat(window.says("192.0.2.7")).isFalse();
        }
    }

    private static void ip(RealCluster cluster, String arguments) {
        cluster.client("exec", "web", "--", "sh", "-c", "busybox ip " + arguments);
    }
}
