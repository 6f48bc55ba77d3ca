package dev.pileus.domain.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotPatternTest {
    private static final ZonedDateTime NOW =
            ZonedDateTime.parse("2026-03-07T21:08:09+09:00[Asia/Tokyo]");

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "``;``;snap0",
                "``;snap1 snap9 other;snap10",
                "a%db;a3b a4c;a4b",
                "daily;``;daily",
                "daily;daily daily-0;daily-1",
                "{{ creation_date|date:'2006-01-02_15-04-05' }};``;2026-03-07_21-08-09",
                "s-{{creation_date.Format(\"Mon.2.Jan.06\")}}-%d;``;s-Sat.7.Mar.26-0",
                "{{ creation_date.Unix }};``;1772885289"
            })
    void namesTheNextSnapshot(String pattern, String taken, String name) {
        assertThat(SnapshotPattern.complaint(pattern)).isEmpty();
        assertThat(SnapshotPattern.name(pattern, NOW, List.of(taken.split(" ", -1))))
                .isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%d-%d",
                "a/b",
                "a b",
                ".hidden",
                "{{ other }}",
                "{% if a %}",
                "{{ creation_date|date:'2006/01' }}"
            })
    void refusesPatternsThatGiveNoValidName(String pattern) {
        assertThat(SnapshotPattern.complaint(pattern)).isPresent();
    }
}
