package dev.pileus.runtime.network.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.networks.Fan;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.runtime.HostFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnderlayTest {
    private static final String ADDRESSES =
            """
            1: lo    inet 10.1.2.100/32 scope global lo
            2: eth0    inet 10.1.2.3/24 brd 10.1.2.255 scope global eth0
            2: eth0    inet 10.1.2.9/24 scope global secondary eth0
            2: eth0    inet 10.7.0.1/32 scope global eth0
            3: eth1    inet 10.5.0.3/16 metric 100 brd 10.5.255.255 scope global dynamic eth1
            3: eth1    inet 10.6.0.3/16 scope global eth1:1
            4: tun0    inet 10.8.0.2 peer 10.8.0.1/32 scope global tun0
            """;

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({
        "10.1.2.0/24, '', eth0 10.1.2.3",
        "10.1.2.0/24, 10.1.2.9, eth0 10.1.2.9",
        "10.1.2.0/24, 10.1.2.77, eth0 10.1.2.3",
        "10.6.0.0/16, 10.1.2.3, eth1 10.6.0.3",
        "10.8.0.0/24, '', tun0 10.8.0.2",
        "10.9.0.0/24, '', ''"
    })
    void keepsItsAddressOrTakesTheFirst(String subnet, String before, String expected) {
        var found = Underlay.find(new HostFiles(folder), ADDRESSES, Fan.network(subnet), before);
        assertThat(found.map(one -> one.device() + " " + one.address()).orElse(""))
                .isEqualTo(expected);
    }

    @Test
    void detectsTheSubnetOfTheDefaultGateway() {
        var routes = "default via 10.1.2.1 dev eth0\ndefault via 10.5.0.1 dev eth1 metric 100\n";
        assertThat(Underlay.gatewaySubnet(routes, ADDRESSES)).hasToString("10.1.2.0/24");
        assertThatThrownBy(() -> Underlay.gatewaySubnet("default dev eth1", ADDRESSES))
                .hasMessageContaining("More than one IPv4 subnet on default interface");
        assertThatThrownBy(() -> Underlay.gatewaySubnet("default dev tun0", ADDRESSES))
                .hasMessageContaining("No IPv4 subnet on default interface");
    }

    @ParameterizedTest
    @CsvSource({"1500, '', 1450", "9000, '', 8950", "1500, 1300, 1300", "1400, 1450, 1350"})
    void leavesRoomForTheHeadersOfTheTunnel(int underlay, String asked, int mtu) {
        var config = Map.of(Fan.MODE, "fan", Fan.UNDERLAY, "10.1.2.0/24", "bridge.mtu", asked);
        var bridge =
                new FanBridges(new HostFiles(folder), folder, new NftRuleset(_ -> false))
                        .asBridge(
                                new LocalNetwork("fan0", config),
                                Optional.of(new Underlay("eth0", "10.1.2.3", underlay)));
        assertThat(BridgeSettings.of(bridge).mtu()).isEqualTo(mtu);
    }
}
