package dev.pileus.runtime.network.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.domain.networks.NetworkKeys;
import dev.pileus.runtime.HostFiles;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BridgeKeysTest {
    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "foo|bar|Invalid option for network \"nn\" option \"foo\"",
                "ipv4.address|zz|Invalid value for network \"nn\" option \"ipv4.address\": invalid CIDR address: zz",
                "ipv6.address|::::/64|Invalid value for network \"nn\" option \"ipv6.address\": invalid CIDR address: ::::/64",
                "bridge.mtu|99999999999|Invalid value for network \"nn\" option \"bridge.mtu\": not from 1280 to 65535: 99999999999",
                "bridge.hwaddr|01:00:00:00:00:01|Invalid value for network \"nn\" option \"bridge.hwaddr\": invalid value: 01:00:00:00:00:01",
                "ipv4.dhcp.ranges|foo-bar|Invalid value for network \"nn\" option \"ipv4.dhcp.ranges\": invalid value: foo-bar",
                "ipv4.dhcp.expiry|foo|Invalid value for network \"nn\" option \"ipv4.dhcp.expiry\": invalid value: foo",
                "ipv4.nat|zz|Invalid value for network \"nn\" option \"ipv4.nat\": Invalid value for a boolean \"zz\""
            })
    void refusesKeysAndValues(String key, String value, String text) {
        var driver = new BridgeDriver(new HostFiles(folder), folder);
        assertThatThrownBy(
                        () -> NetworkKeys.check(driver, new LocalNetwork("nn", Map.of(key, value))))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        e -> {
                            assertThat(e.status()).isEqualTo(400);
                            assertThat(e.text()).isEqualTo(text);
                        });
    }
}
