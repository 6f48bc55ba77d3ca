package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatisticsTest {
    @ParameterizedTest
    @CsvSource({
        "50000 100000, 500000000",
        "300000 200000, 1500000000",
        "max 100000, 4000000000",
        "-1 100000, 4000000000",
        "'', 4000000000"
    })
    void allocatesTheQuotaOrElseTheCpus(String bandwidth, long nanoseconds) {
        assertThat(Statistics.allocatedTime(bandwidth, 4)).isEqualTo(nanoseconds);
    }
}
