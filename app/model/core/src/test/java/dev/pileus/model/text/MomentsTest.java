package dev.pileus.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MomentsTest {
    private static final Instant NOW = Instant.parse("2026-11-20T15:42:10Z");
    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);

    private final Messages english = new Messages(Language.ENGLISH, CLOCK);
    private final Messages japanese = new Messages(Language.JAPANESE, CLOCK);

    @ParameterizedTest
    @CsvSource({
        "PT40S, 40 s, 40秒",
        "PT2M10S, 2 min, 2分",
        "PT5H, 5 hours, 5時間",
        "PT30H, 30 hours, 30時間",
        "P3D, 3 days, 3日"
    })
    void saysHowLong(Duration duration, String inEnglish, String inJapanese) {
        assertThat(english.moments().duration(duration)).isEqualTo(inEnglish);
        assertThat(japanese.moments().duration(duration)).isEqualTo(inJapanese);
    }

    @Test
    void leavesTheDateOutToday() {
        assertThat(english.moments().at(Instant.parse("2026-11-20T15:41:00Z"))).isEqualTo("15:41");
        assertThat(english.moments().at(Instant.parse("2026-11-18T09:05:00Z")))
                .isEqualTo("2026-11-18 09:05");
    }

    @Test
    void writesFullDatesAsTablesDo() {
        assertThat(english.moments().full(NOW))
                .isEqualTo("2026-11-20 " + english.moments().at(NOW));
        assertThat(japanese.moments().full(NOW)).isEqualTo(english.moments().full(NOW));
    }

    @Test
    void neverSaysThatLessThanNothingIsLeft() {
        assertThat(english.moments().duration(Duration.ofSeconds(-3))).isEqualTo("0 s");
    }

    @ParameterizedTest
    @CsvSource({"0, 0 B", "1023, 1023 B", "1536, 1.5 KiB", "68719476736, 64 GiB"})
    void writesBytes(long bytes, String text) {
        assertThat(english.quantities().bytes(bytes).replace(",", "")).isEqualTo(text);
    }
}
