package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Schema;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.evacuation.ShutdownService;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.TokenOperations;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StopSequenceTest {
    @TempDir Path folder;
    private final ShutdownRequest shutdown = new ShutdownRequest();
    private final AtomicInteger ends = new AtomicInteger();
    private final StopSequence sequence = new StopSequence(shutdown, ends::incrementAndGet);

    @Test
    void leavesTheInstancesRunningWithoutAShutdownRequest() {
        sequence.run();
        assertThat(ends).hasValue(0);
    }

    @Test
    void refusesARequestThatComesTooLateToStopTheInstances() {
        sequence.run();

        assertThatThrownBy(() -> shutdown.request(true))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.status()).isEqualTo(503))
                .hasMessageContaining("leaves its instances running");
        assertThat(shutdown.isRequested()).isFalse();
    }

    @Test
    void acceptsAnotherRequestOnceTheInstancesAreStopped() {
        shutdown.request(false);
        sequence.run();

        shutdown.request(true);

        assertThat(shutdown.isForced()).isTrue();
    }

    @Test
    void stopsTheInstancesOnce() {
        shutdown.request(false);
        sequence.run();
        sequence.run();
        assertThat(ends).hasValue(1);
    }

    @Test
    void stopsTheInstancesForARequestDuringTheWaitForOperations() throws InterruptedException {
        var time = InstantSource.system();
        var here = ThisMember.standalone();
        var events = new EventHub(here, time);
        var tokens = new TokenOperations(here, events, time, UUID::randomUUID);
        try (var database = LocalDatabase.open(folder.resolve("global.db"), Schema.migrations());
                var operations =
                        new OperationsService(
                                database, here, events, time, UUID::randomUUID, tokens)) {
            var running = new CountDownLatch(1);
            operations.start(
                    BackgroundTask.of("Slow", _ -> requestWhenCancelled(running)).canBeCancelled());
            running.await();
            sequence.prepareWith(
                    new ShutdownService(
                            new ConfigValues(database), operations, Optional::empty, time));

            sequence.run();
        }
        assertThat(ends).hasValue(1);
    }

    private void requestWhenCancelled(CountDownLatch running) throws InterruptedException {
        running.countDown();
        try {
            new CountDownLatch(1).await();
        } finally {
            shutdown.request(true);
        }
    }
}
