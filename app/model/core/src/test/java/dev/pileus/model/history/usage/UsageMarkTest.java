package dev.pileus.model.history.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageSample;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.history.RecordedEntry.Reported;
import dev.pileus.model.history.RecordedEntry.StatusChange;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UsageMarkTest {
    @Test
    void marksMovesRestartsAndEvacuations() {
        assertThat(text(new Reported("instance-migrated"), location("m1", "m2")))
                .contains(Phrase.of("figures.mark.moved", "m2"));
        assertThat(text(new Reported("instance-restarted")))
                .contains(Phrase.of("figures.mark.restarted"));
        assertThat(text(new StatusChange(MemberStatus.ONLINE, MemberStatus.EVACUATED, "")))
                .contains(Phrase.of("status.member.evacuated"));
    }

    @Test
    void takesNoCreationForAMove() {
        assertThat(text(new Reported("instance-created"), location("", "m2"))).isEmpty();
    }

    @Test
    void drawsNoLineAcrossAShortStop() {
        var samples =
                Stream.of(0, 3, 30, 33)
                        .map(Instant::ofEpochSecond)
                        .map(at -> new UsageSample(at, Map.of(Figure.MEMORY, 1.0)))
                        .toList();
        var stop = new UsageMark(Instant.ofEpochSecond(4), Phrase.verbatim("stopped"), false);

        var history = UsageHistory.recent(samples, Instant.ofEpochSecond(33));

        var curves = history.interrupted(List.of(stop)).curves(List.of(Figure.MEMORY));
        assertThat(curves.lines().get(Figure.MEMORY)).hasSize(2);
    }

    private static ValueChange location(String before, String after) {
        return new ValueChange("location", before, after, false);
    }

    private static Optional<Phrase> text(RecordedEntry.Content content, ValueChange... changes) {
        var entry =
                RecordedEntry.of(Instant.EPOCH, Tone.NEUTRAL, content, HistorySubject.member("a"));
        return UsageMark.of(entry.with(List.of(changes))).map(UsageMark::text);
    }
}
