package dev.pileus.domain.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotScheduleTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 0 31 2 *|true",
                "0 0 30-31 feb */2|true",
                "@daily, 0 0 31 4,6 *|true",
                "0 0 29 2 *|false",
                "0 0 31 2,3 *|false",
                "0 0 31 2 mon|false",
                "@never|false"
            })
    void refusesANewDateThatNeverComes(String schedule, boolean refused) {
        var config = Map.of("snapshots.schedule", schedule);

        assertThat(catchThrowable(() -> SnapshotSchedule.checkChange(Map.of(), config)) != null)
                .isEqualTo(refused);
        assertThat(catchThrowable(() -> SnapshotSchedule.checkChange(config, config))).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "@daily,@weekly|true",
                "@daily,0 6 * * *|true",
                "0 6 * * *,@weekly|true",
                "0 6 * * 1,0 7 * * 2|true",
                "0 6 * * 1,9|false",
                "@dayly, @weekly|false"
            })
    void mentionsTheSpaceOnlyWhereItIsMissing(String schedule, boolean missing) {
        assertThat(SnapshotSchedule.complaint(schedule).orElseThrow().contains("put a space"))
                .isEqualTo(missing);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "@hourly|168",
                "@daily|7",
                "@DAILY|7",
                "@weekly|1",
                "@never|0",
                "@startup|0",
                "@monthly|1",
                "*/15 * * * *|672",
                "0 6,18 * * *|14",
                "0 3 * * 1-5|5",
                "0 3 * * sun|1",
                "0 3 * * 7|1",
                "0 3 2 * mon|2",
                "0 0 * * *, 0 12 * * *, @startup|14",
                "0 0 30 2 *|0"
            })
    void isDueAsOftenAsExpectedInAWeek(String schedule, int times) {
        assertThat(due(schedule, 5, "2026-06-01", 7)).hasSize(times);
    }

    @Test
    void followsTheServersTimeZone() {
        assertThat(due("30 2 * * *", 1, "2026-06-01", 1))
                .map(ZonedDateTime::toInstant)
                .containsExactly(Instant.parse("2026-06-01T00:30:00Z"));
    }

    @Test
    void takesADailySnapshotOnceWhenTheClocksChange() {
        assertThat(due("30 2 * * *", 1, "2026-03-29", 1))
                .map(ZonedDateTime::getHour)
                .containsExactly(3);
        assertThat(due("30 2 * * *", 1, "2026-10-25", 1)).hasSize(1);
        assertThat(due("30 * * * *", 1, "2026-10-25", 1)).hasSize(25);
        assertThat(due("30 * * * *", 1, "2026-03-29", 1)).hasSize(23);
    }

    @Test
    void spreadsAliasesOverTheDay() {
        assertThat(
                        LongStream.range(1, 25)
                                .mapToObj(id ->
                                        due("@daily", id, "2026-06-01", 1).getFirst().getHour()))
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "daily",
                "@reboot",
                "* * * *",
                "* * * * * *",
                "60 * * * *",
                "*/0 * * * *",
                "@daily,@hourly",
                "a b c d e",
                "1- * * * *",
                "/ * * * *",
                "99999999999 * * * *"
            })
    void refusesMalformedSchedules(String schedule) {
        assertThat(SnapshotSchedule.complaint(schedule))
                .hasValueSatisfying(text -> assertThat(text).startsWith("Invalid schedule"));
    }

    @Test
    void onlyInstancesStartUp() {
        assertThat(SnapshotSchedule.complaint("@daily, @startup")).isEmpty();
        assertThat(SnapshotSchedule.complaintForVolume("@daily, @startup")).isPresent();
    }

    private static List<ZonedDateTime> due(String schedule, long id, String day, int days) {
        var start = LocalDate.parse(day).atStartOfDay(BERLIN);
        return Stream.iterate(start, start.plusDays(days)::isAfter, minute -> minute.plusMinutes(1))
                .filter(SnapshotSchedule.of(schedule, id)::isDue)
                .toList();
    }
}
