package dev.pileus.cloud.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class GuessBudgetTest {
    private static final InetAddress ONE = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("192.0.2.2");

    private final GuessBudget budget = new GuessBudget(3, 2);

    @Test
    void oneAddressCannotUseUpAllTries() {
        budget.charge(ONE).orElseThrow().close();
        budget.charge(ONE).orElseThrow().close();

        assertThat(budget.charge(ONE)).isEmpty();
        assertThat(budget.isExhausted()).isFalse();
        budget.charge(OTHER).orElseThrow().close();
        assertThat(budget.isExhausted()).isTrue();
        assertThat(budget.charge(OTHER)).isEmpty();
    }

    @Test
    void anOpenTryCountsUntilItSucceeds() {
        budget.charge(ONE).orElseThrow().close();
        budget.charge(ONE).orElseThrow().close();
        try (var open = budget.charge(OTHER).orElseThrow()) {
            assertThat(budget.allows(OTHER)).isFalse();
            assertThat(budget.isExhausted()).isFalse();
            open.succeed();
        }

        assertThat(budget.allows(OTHER)).isTrue();
    }
}
