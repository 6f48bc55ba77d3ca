package dev.pileus.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UtcTimestampTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0001-01-01T00:00:00Z",
                "2024-02-29T23:59:59.5Z",
                "2026-12-01T05:24:07.000000012Z",
                "9999-12-31T10:20:30.1234Z"
            })
    void readsAsTheJdkDoes(String text) {
        assertThat(UtcTimestamp.parse(text)).contains(Instant.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2026-12-01T05:24Z",
                "2026-12-01T05:24:07+09:00",
                "2026-12-01 05:24:07Z",
                "2026-02-30T05:24:07Z",
                "2016-12-31T23:59:60Z",
                "2026-12-01T05:24:07.1234567890Z",
                "2026-12-01T05:24:0７Z"
            })
    void leavesOtherTextsToTheGeneralParser(String text) {
        assertThat(UtcTimestamp.parse(text)).isEmpty();
    }
}
