package dev.pileus.domain.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.profiles.InstanceOptions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Forms of values that Incus 7.0 accepts.
class ValueFormsTest {

    @ParameterizedTest
    @CsvSource({
        "boot.autostart,NO",
        "boot.autostart.delay,+5",
        "boot.stop.priority,9223372036854775807"
    })
    void acceptsAnInstanceKey(String key, String value) {
        assertThatCode(() -> InstanceOptions.checkProfile(Map.of(key, value)))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "limits.processes,-1",
        "limits.cpu,sockets=1",
        "limits.cpu.allowance,25/100",
        "snapshots.schedule,0 6 L * *",
        "snapshots.schedule,0 6 ? * *",
        "snapshots.schedule,@5minutes"
    })
    void refusesAnInstanceKeyAsNotSupported(String key, String value) {
        assertThatThrownBy(() -> InstanceOptions.checkProfile(Map.of(key, value)))
                .hasMessageContaining("is not supported by this server");
    }

    @Test
    void judgesServerKeysAndModes() {
        assertThat(rule("images.auto_update_cached").complaint("NO")).isEmpty();
        assertThat(rule("images.compression_algorithm").complaint("lz4").orElseThrow())
                .contains("not supported");
        assertThat(rule("images.default_architecture").complaint("armv6l").orElseThrow())
                .contains("not supported");
        assertThat(ValueRule.mode().complaint("00660")).isEmpty();
        assertThat(ValueRule.mode().complaint("4660").orElseThrow()).contains("not supported");
        assertThat(ValueRule.integer().complaint("9223372036854775808")).isPresent();
    }

    private static ValueRule rule(String key) {
        return ServerConfigKeys.find(key).orElseThrow().rule();
    }
}
