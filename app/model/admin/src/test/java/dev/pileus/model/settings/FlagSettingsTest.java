package dev.pileus.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FlagSettingsTest {
    private static final String KEY = "core.metrics_authentication";

    @ParameterizedTest
    @ValueSource(strings = {"true", "True", "YES", "Off"})
    void acceptsAFlagInAnyCase(String value) {
        assertThat(SettingValues.problem(KEY, value)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "False", "NO", "0"})
    void warnsOfOpenMetricsInAnyCase(String off) {
        assertThat(KeyCautions.of(new SettingChange("", KEY, "", off))).isPresent();
    }
}
