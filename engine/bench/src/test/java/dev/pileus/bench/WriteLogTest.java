package dev.pileus.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.bench.WriteLog.Outcome;
import dev.pileus.bench.WriteLog.Write;
import org.junit.jupiter.api.Test;

class WriteLogTest {
    private final WriteLog log = new WriteLog();

    @Test
    void onlyOneWriteWithAnEtagMayReplaceAValue() {
        log.add(new Write("/a", "", "1", true, Outcome.CONFIRMED, 0, 2));
        log.add(new Write("/a", "", "2", true, Outcome.CONFLICT, 1, 3));
        log.add(new Write("/a", "", "3", false, Outcome.CONFIRMED, 1, 4));
        log.add(new Write("/b", "", "4", true, Outcome.CONFIRMED, 1, 4));
        assertThat(log.lostDespiteEtag()).isZero();

        log.add(new Write("/a", "", "5", true, Outcome.CONFIRMED, 1, 5));
        assertThat(log.lostDespiteEtag()).isOne();
    }

    @Test
    void anObjectEndsWithAWriteThatNoConfirmedOneFollowed() {
        log.add(new Write("/a", "", "old", true, Outcome.CONFIRMED, 0, 1));
        log.add(new Write("/a", "old", "first", false, Outcome.CONFIRMED, 2, 4));
        log.add(new Write("/a", "old", "second", false, Outcome.CONFIRMED, 3, 5));
        log.add(new Write("/a", "old", "refused", true, Outcome.CONFLICT, 3, 6));
        log.add(new Write("/a", "second", "unknown", true, Outcome.ERROR, 7, 8));

        assertThat(new String[] {"", "old", "first", "second", "refused", "unknown", "other"})
                .filteredOn(value -> log.canBeLast("/a", value))
                .containsExactly("first", "second", "unknown");
        assertThat(log.canBeLast("/b", "")).isTrue();
    }
}
