package dev.pileus.domain.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Subnet;
import dev.pileus.domain.networks.BridgeAddresses.Family;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BridgeAddressesTest {
    @ParameterizedTest
    @CsvSource({"10.01.00.01/24, 10.1.0.0/24", "10.101.200.1/24, 10.101.200.0/24"})
    void acceptsWhatAReleaseMayHaveStored(String address, String network) {
        assertThat(BridgeAddresses.rule(Family.IPV4).complaint(address)).isEmpty();
        assertThat(Subnet.of(address)).hasToString(network);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.010.0.1/24", "10.001.0.1/24"})
    void refusesPaddingToThreeDigits(String address) {
        assertThat(BridgeAddresses.rule(Family.IPV4).complaint(address)).isPresent();
    }
}
