package dev.pileus.model.archives.twins;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TwinDevicesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    type=nic network=br0 ipv4.address=10.0.0.5 ipv6.address=fd00::5 | type=nic network=br0
                    type=nic network=br0 hwaddr=00:16:3e:00:00:01 host_name=web0 mtu=1400 | type=nic network=br0 mtu=1400
                    type=nic network=ovn0 ipv4.routes.external=192.0.2.0/28 | type=nic network=ovn0
                    type=nic nictype=routed ipv4.address=192.0.2.5 ipv4.routes=10.1.0.0/24 | type=nic nictype=routed
                    type=nic parent=br0 ipv4.address=10.0.0.5 security.ipv4_filtering=true | type=nic parent=br0 ipv4.address=none security.ipv4_filtering=true
                    type=nic nictype=physical parent=eth1 | type=none
                    type=proxy listen=tcp:0.0.0.0:80 connect=tcp:127.0.0.1:80 | type=none
                    type=pci address=0000:01:00.0 | type=none
                    """)
    void takesWhatOnlyOneInstanceCanHave(String original, String twin) {
        assertThat(TwinDevices.overrides(Map.of("device", keys(original))))
                .isEqualTo(Map.of("device", keys(twin)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "type=nic network=br0",
                "type=nic network=br0 ipv6.address=none security.ipv6_filtering=true",
                "type=proxy bind=instance listen=tcp:127.0.0.1:80 connect=tcp:127.0.0.1:80",
                "type=disk path=/ pool=default"
            })
    void leavesOtherDevicesToTheirProfiles(String device) {
        assertThat(TwinDevices.overrides(Map.of("device", keys(device)))).isEmpty();
    }

    private static Map<String, String> keys(String text) {
        var keys = new TreeMap<String, String>();
        for (var pair : text.split(" ", -1)) {
            keys.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return keys;
    }
}
