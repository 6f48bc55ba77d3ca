package dev.pileus.model.health.stops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnaskedStopWatchTest {
    @ParameterizedTest
    @CsvSource({
        "Stopping instance, 103, /1.0/instances/vm, true",
        "Restarting instance, 103, /1.0/instances/vm?project=shop, true",
        "Stopping instance, 103, '', true",
        "Stopping instance, 200, /1.0/instances/vm, false",
        "Stopping instance, 103, /1.0/instances/other, false",
        "Executing command, 103, /1.0/instances/vm, false",
        "Starting instance, 103, /1.0/instances/vm, false"
    })
    void aStopWithoutARequestorWasAskedForIfItsOperationRuns(
            String description, int status, String url, boolean asked) {
        var resources = url.isEmpty() ? Map.of() : Map.of("instances", List.of(url));
        var operation =
                Json.mapper()
                        .convertValue(
                                Map.of(
                                        "id",
                                        "1",
                                        "description",
                                        description,
                                        "status_code",
                                        status,
                                        "resources",
                                        resources),
                                Operation.class);

        assertThat(
                        UnaskedStopWatch.isBeingStopped(
                                new InstanceKey("shop", "vm"), List.of(operation)))
                .isEqualTo(asked);
    }
}
