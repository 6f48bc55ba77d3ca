package dev.pileus.runtime.network.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.networks.Reservation;
import dev.pileus.domain.networks.StaticLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DnsmasqConfigTest {
    @TempDir Path folder;

    @Test
    void namesNoGroupSinceHostsDifferInTheirs() {
        assertThat(lines(true, Optional.empty()))
                .contains("user=nobody")
                .noneMatch(line -> line.startsWith("group"));
    }

    @Test
    void advertisesThePrefixWithAndWithoutDhcp() {
        assertThat(lines(false, Optional.empty()))
                .contains("enable-ra", "dhcp-range=::,constructor:br0,ra-only");
        assertThat(lines(true, Optional.empty()))
                .contains("enable-ra", "dhcp-range=::,constructor:br0,ra-stateless,ra-names");
        var leases = new Bridge.Leases(List.of(new Bridge.Range("fd42::2", "fd42::9")), "2h", "");
        assertThat(lines(true, Optional.of(leases)))
                .contains("enable-ra", "dhcp-range=fd42::2,fd42::9,64,2h");
    }

    @Test
    void anInterfaceHasOneLineWithItsAddressesAndName() throws IOException {
        var mac = "02:00:00:00:00:0a";
        var hosts = new DhcpHosts(folder);
        var leases =
                List.of(
                        new StaticLease("c1", mac, "10.0.0.5", ""),
                        new StaticLease("c1", mac, "fd42::5", ""),
                        new StaticLease("c2", "no,mac", "10.0.0.6", ""));
        hosts.reserve(new Reservation("02:00:00:00:00:0A", "c1"));
        assertThat(hosts.assign(leases)).isTrue();
        assertThat(hosts.assign(leases)).isFalse();
        assertThat(Files.readAllLines(folder.resolve(DhcpHosts.MERGED)))
                .containsExactly(mac + ",10.0.0.5,[fd42::5],c1");
        hosts.assign(List.of());
        assertThat(Files.readAllLines(folder.resolve(DhcpHosts.MERGED)))
                .containsExactly(mac + ",c1");
    }

    private List<String> lines(boolean dhcp, Optional<Bridge.Leases> leases) {
        var ipv6 = new Bridge.Ipv6("fd42::1/64", false, true, dhcp, leases);
        return DnsmasqConfig.lines(
                new Bridge(
                        "br0",
                        0,
                        "",
                        List.of(),
                        Optional.empty(),
                        Optional.of(ipv6),
                        Optional.empty(),
                        ""),
                folder);
    }
}
