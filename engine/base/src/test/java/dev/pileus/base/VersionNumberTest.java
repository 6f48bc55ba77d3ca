package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionNumberTest {
    @ParameterizedTest
    @CsvSource({
        "6.1.0-28-amd64, false",
        "6.7-rc1, true",
        "6.12.48+deb13, true",
        "version 16.2.15 (618f), true",
        "5.15.0, false"
    })
    void comparesByNumber(String text, boolean reached) {
        assertThat(VersionNumber.find(text).orElseThrow().isAtLeast(6, 7)).isEqualTo(reached);
    }

    @Test
    void findsNoneInOtherText() {
        assertThat(VersionNumber.find("ceph version Development (no_version)")).isEmpty();
    }
}
