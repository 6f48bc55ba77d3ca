package dev.pileus.desktop.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentChangesTest {
    @Test
    void doesNotListAReadAsAChange() {
        var started = reported("instance-started");

        assertThat(RecentChanges.changes(List.of(reported("image-retrieved"), started)))
                .containsExactly(started);
    }

    private static RecordedEntry reported(String action) {
        return RecordedEntry.of(
                Instant.EPOCH,
                Tone.NEUTRAL,
                new RecordedEntry.Reported(action),
                HistorySubject.member("m1"));
    }
}
