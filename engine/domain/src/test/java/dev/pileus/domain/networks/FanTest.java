package dev.pileus.domain.networks;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FanTest {
    @ParameterizedTest
    @CsvSource({
        "172.16.0.0/16, '', 172.16.3.4, 240.3.4.0/24, 15728640",
        "192.168.7.0/24, '', 192.168.7.201, 240.201.0.0/24, 15728640",
        "192.168.7.0/24, 10.99.0.0/16, 192.168.7.201, 10.99.201.0/24, 680704",
        "10.0.0.0/16, 250.0.0.0/8, 10.0.255.254, 250.255.254.0/24, 16384000"
    })
    void mapsAMemberToItsSubnet(
            String underlay, String overlay, String member, String subnet, int vni) {
        var fan = Fan.of(Map.of(Fan.UNDERLAY, underlay, Fan.OVERLAY, overlay));
        assertThat(fan.subnet(member)).hasToString(subnet);
        assertThat(fan.vni()).isEqualTo(vni);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    fan.underlay_subnet | 10.1.0.0/20 | Only /16 or /24 underlays are supported at this time
                    fan.overlay_subnet | 240.0.0.0/12 | Only /8 or /16 overlays are supported at this time
                    fan.overlay_subnet | 240.1.0.0/16 | Underlay or overlay networks too large to accommodate the FAN
                    fan.overlay_subnet | 10.0.0.0/8 | The fan overlay 10.0.0.0/8 overlaps its underlay 10.1.0.0/16
                    ipv4.address | 10.9.9.1/24 | IPv4 configuration may not be set when in 'fan' mode
                    ipv6.address | none | IPv6 configuration may not be set when in 'fan' mode
                    bridge.mtu | 1451 | Maximum MTU for a FAN bridge is 1450
                    bridge.hwaddr | 02:00:00:00:00:01 | Cannot use static "bridge.hwaddr" MAC address in fan mode
                    bridge.mode | standard | FAN configuration may only be set when in 'fan' mode
                    fan.type | ipip | fan.type=ipip is not supported by this server; use vxlan
                    """)
    void refusesKeysThatContradictTheMode(String key, String value, String refusal) {
        var config = new HashMap<>(Map.of(Fan.MODE, "fan", Fan.UNDERLAY, "10.1.0.0/16"));
        config.put(key, value);
        assertRefused(400, refusal, () -> FanKeys.validate(new LocalNetwork("fan0", config)));
    }

    @Test
    void leavesRoomInTheNameForTheTunnel() {
        var config = Map.of(Fan.MODE, "fan");
        FanKeys.validate(new LocalNetwork("elevenchars", config));
        assertRefused(
                400,
                "Network name too long to use with the FAN (must be 11 characters or less)",
                () -> FanKeys.validate(new LocalNetwork("twelve-chars", config)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"10.1.0.5/24", "10.1.0.0", "010.1.0.0/16", "fd00::/16", "0.0.0.0/0", "Auto"})
    void refusesAnUnderlayThatIsNoSubnet(String value) {
        assertThat(FanKeys.underlayRule().complaint(value)).isPresent();
    }
}
