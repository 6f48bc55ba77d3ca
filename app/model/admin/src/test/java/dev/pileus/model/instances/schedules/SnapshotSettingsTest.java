package dev.pileus.model.instances.schedules;

import static dev.pileus.model.instances.schedules.SnapshotSettings.EXPIRY;
import static dev.pileus.model.instances.schedules.SnapshotSettings.SCHEDULE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotSettingsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Messages JAPANESE = new Messages(Language.JAPANESE, Clock.systemUTC());
    private static final SnapshotSettings NONE = new SnapshotSettings(false, Map.of(), Map.of());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    30 2 * * *         | Every day, at 02:30.                                   | 毎日、02:30。
                    0 6,18 * * MON,fri | Every Monday, Friday, at 06:00, 18:00.                 | 毎週月曜日・金曜日、06:00, 18:00。
                    */20 * * * *       | Every day, every hour at minute 0, 20, 40.             | 毎日、毎時 0, 20, 40 分。
                    0 8-18 1 jan *     | On day 1 of the month in January, at minute 0 of the hours 8–18. | 各月の 1 日（1 月のみ）、8–18 時台の 0 分。
                    0 0 13 * 5         | On day 13 of the month and also: Every Friday, at 00:00. | 各月の 13 日と毎週金曜日、00:00。
                    0 0 * jul wed      | Every Wednesday in July, at 00:00.                     | 毎週水曜日（7 月のみ）、00:00。
                    0 0 L * *          | As the server reads the cron expression “0 0 l * *”.   | cron 式「0 0 l * *」のとおり（解釈はサーバーによります）。
                    @Midnight, @startup | Every day between 00:00 and 00:59. Each time the instance starts. | 毎日 00:00〜00:59 の間。 インスタンスの起動時。
                    @never             | No snapshots are scheduled.                            | スナップショットの予定はありません。
                    """)
    void saysAScheduleInWords(String schedule, String english, String japanese) {
        var words = NONE.with(Map.of(SCHEDULE, schedule)).explain(SCHEDULE).headline();

        assertThat(ENGLISH.text(words)).isEqualTo(english);
        assertThat(JAPANESE.text(words)).isEqualTo(japanese);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    schedule | daily
                    schedule | 60 * * * *
                    schedule | 0 0 0 * * *
                    schedule | @daily,@hourly
                    schedule | 0 6,18 * * *, @weekly
                    expiry   | 7
                    expiry   | 7 days
                    expiry   | 1h
                    expiry   | 1d 2d
                    expiry   | 0d
                    pattern  | a/b
                    pattern  | %d-%d
                    """)
    void refusesWhatServersRefuseOrMisread(String key, String value) {
        assertThat(NONE.with(Map.of("snapshots." + key, value)).faults()).hasSize(1);
    }

    @Test
    void onlyInstancesStart() {
        assertThat(new SnapshotSettings(true, Map.of(SCHEDULE, "@startup"), Map.of()).faults())
                .hasSize(1);
    }

    @Test
    void tellsMinutesFromMonths() {
        assertThat(ENGLISH.text(NONE.with(Map.of(EXPIRY, "1m 30M")).explain(EXPIRY).headline()))
                .endsWith("deleted after 1 month 30 minutes.");
    }

    @Test
    void anInheritedScheduleAppliesUntilItIsOverridden() {
        var inheriting =
                new SnapshotSettings(
                        false,
                        Map.of(),
                        Map.of(SCHEDULE, new SnapshotSettings.Inherited("@daily", "base")));
        var off = inheriting.with(Map.of(SCHEDULE, "@never"));

        assertThat(inheriting.origin(SCHEDULE).map(ENGLISH::text))
                .contains("“@daily” is inherited from the profile base.");
        assertThat(inheriting.explain(EXPIRY).tone()).isEqualTo(Tone.CAUTION);
        assertThat(off.origin(SCHEDULE).map(ENGLISH::text))
                .contains("Overrides “@daily” of the profile base.");
        assertThat(off.explain(EXPIRY).tone()).isEqualTo(Tone.NEUTRAL);
        assertThat(off.with(Map.of(SCHEDULE, "")).isScheduled()).isTrue();
    }
}
