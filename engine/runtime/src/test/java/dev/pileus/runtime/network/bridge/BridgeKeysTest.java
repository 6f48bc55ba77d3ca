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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "security.acls|web|not supported",
                "tunnel.a.protocol|vxlan|not supported",
                "bgp.peers.a.asn|1|not supported",
                "ipv4.nat.address|192.0.2.1|not supported",
                "ipv6.ra|false|not supported",
                "bridge.driver|openvswitch|not supported",
                "bridge.external_interfaces|eth1,v20/enp2s0/20|VLAN interface that you have created",
                "dns.search|a b|invalid value",
                "dns.nameservers|192.0.2.1,ns|Not an IP address",
                "ipv4.routes|192.0.2.1/24|Not an IPv4 network",
                "ipv6.routes|192.0.2.0/24|Not an IPv6 network",
                "ipv4.dhcp.routes|192.0.2.0/24|missing gateway"
            })
    void namesTheKeyThatCannotTakeEffect(String key, String value, String reason) {
        var driver = new BridgeDriver(new HostFiles(folder), folder);
        assertThatThrownBy(
                        () -> NetworkKeys.check(driver, new LocalNetwork("nn", Map.of(key, value))))
                .hasMessageContainingAll(key, reason);
    }
}
