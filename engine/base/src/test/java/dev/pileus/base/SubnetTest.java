package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubnetTest {
    @ParameterizedTest
    @CsvSource({
        "192.0.2.70/26, 192.0.2.64/26, 192.0.2.127, 192.0.2.128",
        "240.1.2.3/0, 0.0.0.0/0, 255.255.255.255, ::1",
        "::1/0, ::/0, ffff::, 0.0.0.1",
        "1:0:0:2:0:0:3:4/128, 1::2:0:0:3:4/128, 1:0:0:2::3:4, host",
        "64:ff9b::192.0.2.1/96, 64:ff9b::/96, 64:ff9b::1, 192.0.2.1"
    })
    void knowsItsAddresses(String text, String network, String inside, String outside) {
        var subnet = Subnet.of(text);

        assertThat(subnet).hasToString(network);
        assertThat(subnet.network()).isEqualTo(Subnet.of(network));
        assertThat(subnet.contains(inside)).isTrue();
        assertThat(subnet.contains(outside)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0, false",
        "10.0.0.1, true",
        "10.0.0.254, true",
        "10.0.0.255, false",
        "::a00:1, false"
    })
    void countsNeitherEndAsAHost(String address, boolean host) {
        assertThat(Subnet.of("10.0.0.9/24").hasHost(InetAddress.ofLiteral(address)))
                .isEqualTo(host);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10.0.0.0",
                "10.0.0.0/33",
                "10.0.0/8",
                "10.01.0.0/16",
                "256.0.0.0/8",
                "::/129",
                "fe80::1%1/64",
                "::ffff:a00:1/24"
            })
    void refusesOtherTexts(String text) {
        assertThat(Subnet.parse(text)).isEmpty();
    }
}
