package dev.pileus.desktop.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AlertsTest {
    private final Messages messages = new Messages(Language.ENGLISH, Clock.systemUTC());
    private final Queue<Map.Entry<Duration, Runnable>> scheduled = new ArrayDeque<>();
    private final List<String> delivered = new ArrayList<>();
    private final Alerts alerts =
            new Alerts((delay, task) -> scheduled.add(Map.entry(delay, task)));

    @BeforeEach
    void leaveTheWindow() {
        alerts.deliverTo(remark ->
                delivered.add(
                        messages.text(remark.headline()) + "|" + messages.text(remark.detail())));
        alerts.foreground().set(false);
    }

    @Test
    void mergesAHundredAlertsIntoOne() {
        for (int index = 1; index <= 100; index++) {
            raise("m" + index);
        }

        elapse(Alerts.GATHERING);

        assertThat(delivered).containsExactly("m1|m2\nm3\nm4\nand 96 more");
    }

    @Test
    void keepsAGapBetweenDeliveriesAndThenRests() {
        raise("m1");
        elapse(Alerts.GATHERING);
        raise("m2");
        elapse(Alerts.GAP);
        elapse(Alerts.GAP);

        assertThat(delivered).containsExactly("m1|detail", "m2|detail");
        assertThat(scheduled).isEmpty();
    }

    @Test
    void dropsWhatHasPassedMeanwhile() {
        alerts.raise(Remark.danger("activity.lost"), () -> false);

        elapse(Alerts.GATHERING);

        assertThat(delivered).isEmpty();
    }

    @Test
    void dropsWhatTheUserHasSeenInTheWindow() {
        raise("before");
        alerts.foreground().set(true);
        raise("meanwhile");
        alerts.foreground().set(false);

        elapse(Alerts.GATHERING);

        assertThat(delivered).isEmpty();
    }

    private void raise(String headline) {
        alerts.raise(
                new Remark(Tone.DANGER, Phrase.verbatim(headline), Phrase.verbatim("detail")),
                () -> true);
    }

    private void elapse(Duration delay) {
        assertThat(scheduled).map(Map.Entry::getKey).containsExactly(delay);
        scheduled.remove().getValue().run();
    }
}
