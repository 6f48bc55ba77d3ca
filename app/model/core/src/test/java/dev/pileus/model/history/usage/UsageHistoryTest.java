package dev.pileus.model.history.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageSample;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UsageHistoryTest {
    private static final Instant NOW = Instant.parse("2026-11-20T15:00:00Z");

    @Test
    void aTimeWithoutReadingsIsAPauseWithinTheSpan() {
        var history = UsageHistory.recent(List.of(read(1200), read(1000), read(30), read(0)), NOW);

        assertThat(history.pauses())
                .containsExactly(
                        new UsageHistory.Pause(NOW.minusSeconds(900), NOW.minusSeconds(30)));
        assertThat(history.nearest(NOW.minusSeconds(20))).contains(read(30));
        assertThat(history.nearest(NOW.minusSeconds(400))).isEmpty();
    }

    @Test
    void aPossibleOutageIsNoPause() {
        var failed = new UsageSample(NOW.minusSeconds(100), Map.of());
        var stop = new UsageMark(failed.at(), Phrase.verbatim("stopped"), false);

        assertThat(UsageHistory.recent(List.of(read(200), failed, read(0)), NOW).pauses())
                .isEmpty();
        assertThat(
                        UsageHistory.recent(List.of(read(200), read(0)), NOW)
                                .interrupted(List.of(stop))
                                .pauses())
                .isEmpty();
    }

    private static UsageSample read(int age) {
        return new UsageSample(NOW.minusSeconds(age), Map.of(Figure.MEMORY, 1.0));
    }
}
