package dev.pileus.desktop.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.activity.Activity.PastEvent;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.Occurrence;
import dev.pileus.model.history.HistoryLine;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivityFeedTest {
    /// What Incus 7 answered without a quorum.
    private static final String ERROR = "context deadline exceeded";

    private static final HistorySubject SERVER =
            new HistorySubject(HistorySubject.Kind.SERVER, "", "");

    @Test
    void listsRecordedAndPresentEventsByTime() {
        var rows =
                ActivityFeed.newestFirst(
                        List.of(present(3)),
                        List.of(present(4), present(2)),
                        List.of(HistoryTexts.row(recorded(5)), HistoryTexts.row(recorded(1))));

        assertThat(rows).map(row -> row.at().getEpochSecond()).containsExactly(5L, 4L, 3L, 2L, 1L);
    }

    @Test
    void keepsTheLatestArrivalFirstIfAServersClockIsAhead() {
        var rows = ActivityFeed.newestFirst(List.of(), List.of(present(2), present(9)), List.of());

        assertThat(rows).map(row -> row.at().getEpochSecond()).containsExactly(2L, 9L);
    }

    @ParameterizedTest
    @CsvSource({"ENGLISH,the database has no leader", "JAPANESE,データベースにリーダーがいません"})
    void saysInPlainWordsWhyTheConnectionWasLost(Language language, String cause) {
        var messages = new Messages(language, Clock.systemUTC());

        assertThat(List.of(present(1), HistoryTexts.row(recorded(1))))
                .map(row -> messages.text(row.detail()))
                .containsExactly(cause, cause);
        assertThat(EntryTexts.lines(recorded(1)))
                .as("the details keep the server's message")
                .map(line -> messages.text(line))
                .containsExactly(cause, ERROR);
    }

    private static PastEvent present(long second) {
        var entry =
                new HistoryEntry(
                        second,
                        Instant.ofEpochSecond(second),
                        HistoryEntry.Severity.ERROR,
                        new Occurrence.ConnectionLost(Trouble.refused(500, ERROR)),
                        SERVER,
                        "",
                        Optional.empty());
        return HistoryTexts.row(new HistoryLine(entry, List.of(), List.of()), new KnownNames());
    }

    private static RecordedEntry recorded(long second) {
        return RecordedEntry.of(
                Instant.ofEpochSecond(second),
                Tone.DANGER,
                new RecordedEntry.LinkLoss(ERROR),
                SERVER);
    }
}
