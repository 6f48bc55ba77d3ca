package dev.pileus.model.networks.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclFilterTest {
    @ParameterizedTest
    @CsvSource({
        "@internal, 10.0.0.0/24, false",
        "10.0.0.0/24, @internal, false",
        "198.51.100.7, @external, false",
        "@internal, @internal 198.51.100.7, true",
        "@internal, 0.0.0.0/0, true",
        "10.0.0.0/25, 10.0.0.0/24, true"
    })
    void doesNotTakeSwitchPortsForAddresses(String before, String after, boolean keepsAll) {
        assertThat(allowing(after).keepsAllOf(allowing(before))).isEqualTo(keepsAll);
    }

    private static AclFilter allowing(String sources) {
        return new AclFilter(
                RuleMatcher.of(
                        NetworkAcl.Direction.INGRESS,
                        Map.of(),
                        Map.of("ipv4.address", "10.0.0.1/24")),
                Stream.of(sources.split(" "))
                        .map(source -> AclRule.parse("action=allow source=" + source))
                        .collect(Collectors.toSet()),
                AclRule.parse("action=reject"),
                true,
                Set.of());
    }
}
