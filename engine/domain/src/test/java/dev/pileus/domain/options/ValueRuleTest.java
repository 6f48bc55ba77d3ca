package dev.pileus.domain.options;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ValueRuleTest {
    @Test
    void knowsSizes() {
        for (var fine : new String[] {"0", "512", "5GB", "5 GB", "10GiB", "1EiB", "100Mbit"}) {
            assertThat(ValueRule.size().complaint(fine)).as(fine).isEmpty();
        }
        for (var wrong : new String[] {"x", "5XB", "-1", "1.5GB", "50%", ""}) {
            assertThat(ValueRule.size().complaint(wrong)).as(wrong).isPresent();
        }
        assertThat(ValueRule.sizeOrPercent().complaint("50%")).isEmpty();
    }

    @Test
    void knowsNumbers() {
        assertThat(ValueRule.integer().complaint("-5")).isEmpty();
        assertThat(ValueRule.integer().complaint("5.5")).isPresent();
        assertThat(ValueRule.count().complaint("4294967295")).isEmpty();
        assertThat(ValueRule.count().complaint("4294967296")).isPresent();
        assertThat(ValueRule.count().complaint("-1")).isPresent();
    }
}
