package dev.pileus.domain.moves;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.Clock;
import dev.pileus.domain.operations.Progress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferProgressTest {
    private final Clock clock = new Clock();
    private final Told told = new Told();

    @Test
    void tellsHowFarItIsOnceASecond() {
        var progress = new TransferProgress(told, "c1", clock);
        progress.expect(4_000_000);
        progress.moved(500_000);
        progress.moved(500_000);
        clock.turn(Duration.ofSeconds(2));
        progress.moved(2_000_000);
        clock.turn(Duration.ofSeconds(1));
        progress.done();
        assertThat(told.texts)
                .containsExactly(
                        "c1: 500.00kB (500.00MB/s)",
                        "c1: 3.00MB (1.50MB/s)",
                        "c1: 3.00MB (1.00MB/s)");
        assertThat(told.numbers)
                .last()
                .isEqualTo(Map.of("stage", "fs", "percent", "100", "speed", "1000000"));
    }

    @ParameterizedTest
    @CsvSource({"0,0B", "999,999B", "1000,1.00kB", "35630000,35.63MB", "4100000000000,4.10TB"})
    void speaksAsTheStockServersDo(long bytes, String words) {
        assertThat(TransferProgress.words(bytes)).isEqualTo(words);
    }

    @Test
    void countsWhatIsRead() throws IOException {
        var progress = new TransferProgress(told, "c1", clock);
        var stream = progress.watch(new ByteArrayInputStream(new byte[3]));
        assertThat(stream.read()).isZero();
        assertThat(stream.transferTo(OutputStream.nullOutputStream())).isEqualTo(2);
        clock.turn(Duration.ofSeconds(1));
        progress.done();
        assertThat(told.texts).last().isEqualTo("c1: 3B (3B/s)");
    }

    @Test
    void writesADecimalPointInEveryLocale() {
        var before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.GERMANY);
        try {
            assertThat(TransferProgress.words(12_500_000)).isEqualTo("12.50MB");
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    private static final class Told implements Progress {
        final List<Object> texts = new ArrayList<>();
        final List<Object> numbers = new ArrayList<>();

        @Override
        public void put(String key, Object value) {
            throw new UnsupportedOperationException("Both belong together");
        }

        @Override
        public void putAll(Map<String, ?> values) {
            texts.addAll(
                    values.entrySet().stream()
                            .filter(e -> e.getKey().equals("fs_progress"))
                            .map(Map.Entry::getValue)
                            .toList());
            numbers.addAll(
                    values.entrySet().stream()
                            .filter(e -> e.getKey().equals("progress"))
                            .map(Map.Entry::getValue)
                            .toList());
        }
    }
}
