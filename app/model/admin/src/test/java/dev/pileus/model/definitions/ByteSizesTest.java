package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteSizesTest {
    @ParameterizedTest
    @ValueSource(strings = {"4096", "512B", "30kB", "30KiB", "10GB", "10GiB"})
    void acceptsWhatServersParse(String size) {
        assertThat(ByteSizes.isValid(size)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "0", "-1GiB", "1.5GiB", "10 GiB", "10G", "10Gi", "30kiB", "30KB", "lots"
            })
    void refusesTheRest(String size) {
        assertThat(ByteSizes.isValid(size)).isFalse();
    }
}
