package dev.pileus.domain.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.domain.Clock;
import dev.pileus.domain.schedules.SnapshotScheduler.Subject;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SnapshotSchedulerTest {
    private final Clock clock = new Clock();
    private final List<String> taken = new ArrayList<>();
    private final List<Subject> subjects = new ArrayList<>();
    private boolean running;
    private final SnapshotScheduler scheduler =
            new SnapshotScheduler(clock.withZone(ZoneOffset.UTC), () -> subjects, _ -> running);

    @Test
    void takesOneSnapshotHoweverOftenOrLateItPolls() {
        add("a", "* * * * *");

        pollAfter(0);
        assertThat(taken).isEmpty();
        pollAfter(1);
        pollAfter(0);
        assertThat(taken).containsExactly("a");
        pollAfter(30);
        assertThat(taken).containsExactly("a", "a");
    }

    @Test
    void makesUpForAMinuteThatAStallHasSkipped() {
        add("a", "@hourly");
        pollAfter(60);
        assertThat(taken).containsExactly("a");
    }

    @Test
    void waitsForThePreviousSnapshot() {
        add("a", "* * * * *");
        running = true;
        pollAfter(1);
        pollAfter(1);
        assertThat(taken).hasSize(1);
        running = false;
        pollAfter(1);
        assertThat(taken).hasSize(2);
    }

    @Test
    void aFailureDoesNotHoldUpTheOthers() {
        add("stored by an earlier release", "nonsense");
        subjects.add(
                new Subject(
                        2,
                        "blocked",
                        "* * * * *",
                        () -> {
                            throw new ApiException(403, "Snapshots are blocked");
                        }));
        add("a", "* * * * *");
        pollAfter(1);
        assertThat(taken).containsExactly("a");
    }

    private void add(String url, String schedule) {
        subjects.add(
                new Subject(
                        1,
                        url,
                        schedule,
                        () -> {
                            taken.add(url);
                            return Optional.of(
                                    Json.mapper().readValue("{\"id\": \"1\"}", Operation.class));
                        }));
    }

    private void pollAfter(int minutes) {
        clock.turn(Duration.ofMinutes(minutes));
        scheduler.poll();
    }
}
