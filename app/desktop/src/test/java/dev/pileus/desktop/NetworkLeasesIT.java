package dev.pileus.desktop;

import static org.awaitility.Awaitility.await;

import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A network tells who has which address.
@RealIncus
@RealPileus
@ExtendWith(Desktop.class)
class NetworkLeasesIT {
    private static final String NETWORK = "pltbr2";
    private static final String ADDRESS = "ipv4.address=10.211.9.1/24";

    @TempDir private Path settings;

    /// Members of Incus on one host cannot have a bridge of the same name: this server is alone.
    @Test
    void addressesOnIncus(IncusCluster beside) throws Exception {
        var alone = beside.startNewcomer("alone");
        try (var window = new LiveConsole(settings)) {
            beside.clientAt("alone", "network", "create", NETWORK, ADDRESS, "ipv6.address=none");
            beside.clientAt("alone", "config", "set", "core.https_address", alone.hostAndPort());
            var added = beside.clientAt("alone", "config", "trust", "add", "console");
            window.connect(added.lines().reduce("", (_, line) -> line), "alone");
            openLeases(window);
            awaitLease(window, "10.211.9.1");
            window.photograph("leases-incus");
        } finally {
            beside.clientAt("alone", "network", "delete", NETWORK);
            beside.dismiss("alone");
        }
    }

    @Test
    @RealContainers
    void addressesOnPileus(PileusCluster pileus) throws Exception {
        pileus.tidy();
        for (var member : pileus.members()) {
            pileus.client("network", "create", NETWORK, "--target", member.name());
        }
        pileus.client("network", "create", NETWORK, ADDRESS, "ipv6.address=none");
        try (var window = new LiveConsole(settings)) {
            window.connect(pileus.socket("m1"), image -> !image.members().isEmpty());
            openLeases(window);
            window.awaitSaid("No addresses are known.");
            pileus.launch("c1", "m1", "--network", NETWORK);
            pileus.takeAddress("c1");
            awaitLease(window, "10.211.9.");
            window.photograph("leases");

            window.openTab("traffic");
            window.awaitSaid("Up · MTU 1500");
            window.photograph("network-state");
        } finally {
            pileus.tidy();
            pileus.client("network", "delete", NETWORK);
        }
    }

    /// The table shows the address of the network, too.
    private static void awaitLease(LiveConsole window, String prefix) {
        await(prefix)
                .atMost(Duration.ofMinutes(1))
                .until(() ->
                        window.texts(".inspector-tabs", ".label.mono").stream()
                                .anyMatch(text -> text.startsWith(prefix)));
    }

    private static void openLeases(LiveConsole window) {
        var network = new Entity.Network("default", NETWORK);
        window.awaitImage(
                "the network",
                Duration.ofMinutes(1),
                image -> image.definitions().network("default", NETWORK).isPresent());
        Desktop.act(() -> window.console().shell().views().openPage(network, "addresses"));
    }
}
