package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ApiException;
import dev.pileus.database.DatabaseException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/// What a member does when it starts.
class InstanceTasksTest {
    private final ScheduledThreadPoolExecutor clock = new ScheduledThreadPoolExecutor(1);
    private final List<String> done = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        clock.shutdownNow();
    }

    @Test
    void aStepThatFailsStopsNoOtherAndIsRepeated() {
        InstanceTasks.begin(
                clock,
                List.of(
                        () -> {
                            throw new ApiException(500, "Cannot delete the files");
                        },
                        () -> done.add("instances")));
        await().until(() -> done.contains("instances"));
        assertThat(clock.getQueue()).hasSize(1);
    }

    @Test
    void allStepsWaitForTheDatabase() {
        var readable = new AtomicBoolean();
        InstanceTasks.begin(
                clock,
                List.of(
                        () -> {
                            if (!readable.getAndSet(true)) {
                                throw new DatabaseException("No majority");
                            }
                            done.add("moves");
                        },
                        () -> done.add("instances")));
        await().until(() -> done.size() == 2);
        assertThat(done).containsExactly("moves", "instances");
    }

    @Test
    void aTaskThatIsRejectedAtShutdownIsNoError() {
        assertThat(InstanceTasks.level(new RejectedExecutionException())).isEqualTo(Level.DEBUG);
        assertThat(InstanceTasks.level(new IllegalStateException())).isEqualTo(Level.ERROR);
    }
}
