package dev.pileus.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.StockHome;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Applies preseeds of the shape that `lxd init` prints for the first member of a cluster with a
/// fan.
@RealPileus
@RealContainers
class FanPreseedIT {
    @TempDir Path folder;

    @Test
    void beginsAClusterWithAFan() {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1).inNamespaces())) {
            var ours = cluster.startNewcomer("m2");
            // no host has this address, so the route leads nowhere
            var gateway = cluster.subnet().replace("0/24", "254");
            cluster.inside("m2", "ip", "route", "add", "default", "via", gateway).output();
            try (var server = ServerClient.open(ClientSettings.unix(ours.socket()))) {
                var preseed = PreseedFormat.read(preseed(ours, "auto"));
                new PreseedRun(server, preseed).run();
                // the repetition keeps the underlay, and so needs no gateway
                cluster.inside("m2", "ip", "route", "delete", "default").output();
                new PreseedRun(server, preseed).run();
            }
            assertHasFan(cluster, "m2", "240.12.0.1/24");

            var stock = cluster.startNewcomer("m3");
            // Incus 7 itself refuses the key `managed`
            var text = preseed(stock, cluster.subnet()).replace("  managed: false\n", "");
            new StockHome(folder, stock.stateDir())
                    .incus("admin", "init", "--preseed")
                    .reading(text)
                    .output();
            assertHasFan(cluster, "m3", "240.13.0.1/24");
        }
    }

    private static void assertHasFan(PileusCluster cluster, String member, String address) {
        assertThat(cluster.clientAt(member, "network", "show", "lxdfan0"))
                .contains("fan.underlay_subnet: " + cluster.subnet(), "ipv4.nat: \"true\"")
                .doesNotContain("ipv4.address", "ipv6");
        assertThat(cluster.inside(member, "ip", "address").output())
                .contains("lxdfan0-fan", address);
    }

    private static String preseed(PeerMember member, String underlay) {
        return """
        config: {core.https_address: "%s"}
        networks:
        - name: lxdfan0
          type: ""
          managed: false
          config: {bridge.mode: fan, fan.underlay_subnet: %s}
        storage_pools: [{name: local, driver: dir}]
        profiles:
        - name: default
          devices:
            eth0: {type: nic, name: eth0, nictype: bridged, parent: lxdfan0}
            root: {type: disk, path: /, pool: local}
        cluster: {enabled: true, server_name: %s}
        """
                .formatted(member.hostAndPort(), underlay, member.name());
    }
}
