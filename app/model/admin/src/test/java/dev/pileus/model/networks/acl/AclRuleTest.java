package dev.pileus.model.networks.acl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AclRuleTest {
    @Test
    void survivesItsLineWhateverTheDescription() {
        var rule =
                new AclRule(
                        "allow",
                        "tcp",
                        " a , b",
                        "",
                        "",
                        "80, 443",
                        "",
                        "",
                        "logged",
                        "x state=disabled\nsource=y");
        assertThat(rule.source()).isEqualTo("a,b");
        assertThat(AclRule.parse(rule.line())).isEqualTo(rule);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source=10.1",
                "source=10.0.0.0/33",
                "source=10.0.0.9-10.0.0.1",
                "destination=fd00:::1",
                "source_port=65536",
                "source_port=,",
                "destination_port=22,90-80",
                "icmp_type=256"
            })
    void findsAMalformedValue(String line) {
        assertThat(AclRule.parse(line).fault()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source=10.0.0.1,fd00::/8,10.0.0.1-10.0.0.9",
                "source=@internal,@net/peer,$set,web-1",
                "source_port=0,22-65535",
                "icmp_type=255"
            })
    void acceptsWhatServersAccept(String line) {
        assertThat(AclRule.parse(line).fault()).isEmpty();
    }
}
