package dev.pileus.domain.evacuation;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Clock;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.TokenOperations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShutdownServiceTest {
    @TempDir Path folder;
    private final Clock clock = new Clock();
    private final CountDownLatch release = new CountDownLatch(1);
    private final BackgroundTask slow = BackgroundTask.of("Slow", _ -> release.await());
    private final AtomicInteger evacuations = new AtomicInteger();
    private LocalDatabase database;
    private OperationsService operations;

    @BeforeEach
    void open() {
        database = TestDatabase.standalone(folder);
        var here = ThisMember.standalone();
        var events = TestDatabase.silence();
        var tokens = new TokenOperations(here, events, clock, UUID::randomUUID);
        operations = new OperationsService(database, here, events, clock, UUID::randomUUID, tokens);
    }

    @AfterEach
    void close() {
        operations.close();
        database.close();
    }

    @Test
    void waitsForRunningOperationsAndRefusesNewOnes() {
        var running = operations.start(slow);
        service()
                .drain(() -> {
                    assertRefused(
                            503, "This server is shutting down", () -> operations.start(slow));
                    release.countDown();
                    return false;
                });
        assertThat(operations.get(running.id()).status()).isEqualTo("Success");
    }

    @Test
    void cancelsOperationsThatAllowIt() {
        var running = operations.start(slow.canBeCancelled());
        service().drain(() -> false);
        assertThat(operations.get(running.id()).status()).isEqualTo("Cancelled");
    }

    @Test
    void waitsNoLongerThanTheTimeoutAndOnlyOnce() {
        set("core.shutdown_timeout", "2");
        operations.start(slow);
        var service = service();
        for (var call = 0; call < 2; call++) {
            service.drain(() -> {
                clock.turn(Duration.ofMinutes(1));
                return false;
            });
        }
        assertThat(clock.instant()).isEqualTo(Clock.BEGIN.plus(Duration.ofMinutes(2)));
    }

    @Test
    void forceSkipsTheEvacuationAndTheWait() {
        set("core.shutdown_action", "evacuate");
        var running = operations.start(slow);
        service().evacuate(() -> true);
        service().drain(() -> true);
        assertThat(evacuations).hasValue(0);
        assertThat(operations.get(running.id()).status()).isEqualTo("Running");
    }

    @Test
    void evacuatesOnlyIfConfigured() {
        service().evacuate(() -> false);
        assertThat(evacuations).hasValue(0);
        set("core.shutdown_action", "evacuate");
        service().evacuate(() -> false);
        assertThat(evacuations).hasValue(1);
    }

    @Test
    void continuesAfterAnEvacuationThatCannotStart() {
        set("core.shutdown_action", "evacuate");
        service(
                        () -> {
                            evacuations.incrementAndGet();
                            throw new ApiException(503, "no leader");
                        })
                .evacuate(() -> false);
        assertThat(evacuations).hasValue(1);
    }

    private ShutdownService service() {
        var evacuation = BackgroundTask.of("Evacuating", _ -> evacuations.incrementAndGet());
        return service(() -> Optional.of(operations.start(evacuation)));
    }

    private ShutdownService service(Supplier<Optional<Operation>> evacuation) {
        return new ShutdownService(new ConfigValues(database), operations, evacuation, clock);
    }

    private void set(String key, String value) {
        database.change(_ ->
                Batch.builder()
                        .one("INSERT INTO config (key, value) VALUES (?, ?)", key, value)
                        .build());
    }
}
