package dev.pileus.cloud.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.base.Subnet;
import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CloudException;
import java.net.InetAddress;
import java.util.Map;
import javax.jmdns.ServiceInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens no socket.
class AnnouncementTest {
    @Test
    void readsWhatItWrites() {
        var announcement =
                new Announcement(
                        "a".repeat(64), "srv-a", "0.1.0+1", new HostAddress("192.0.2.5", 9443));

        assertThat(Announcement.of(announcement.toService("one"))).contains(announcement);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "server.example", "192.0.2", "not an address"})
    void ignoresARecordWithoutAnIpAddress(String address) {
        var text = Map.of("id", "1", "address", address);

        assertThat(Announcement.of(ServiceInfo.create(Announcement.TYPE, "one", 9443, 0, 0, text)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.70/26, 192.0.2.64/26, 192.0.2.127, 192.0.2.128",
        "192.0.2.5/32, 192.0.2.5/32, 192.0.2.5, 192.0.2.4",
        "2001:db8::5/64, 2001:db8::/64, 2001:db8::9, 192.0.2.5"
    })
    void knowsTheAddressesOfASubnet(String text, String subnet, String inside, String outside) {
        var prefix = Subnet.of(text);

        assertThat(new LanInterface("eth0", prefix)).hasToString("eth0 (" + subnet + ")");
        assertThat(prefix.contains(InetAddress.ofLiteral(inside))).isTrue();
        assertThat(prefix.contains(InetAddress.ofLiteral(outside))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"192.0.2.0", "192.0.2.0/33", "192.0.2.0/-1", "192.0.2/24", "eth0/24", "/"})
    void refusesAMalformedSubnet(String text) {
        assertThatThrownBy(() -> LanInterface.usable(text))
                .isInstanceOf(CloudException.class)
                .hasMessageContaining("is not a subnet");
    }
}
