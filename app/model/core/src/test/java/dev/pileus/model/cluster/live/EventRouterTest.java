package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Event;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.UnreadPart.Part;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventRouterTest {
    @ParameterizedTest
    @CsvSource({
        "Creating network, 200, NETWORKS",
        "Creating network, 400, NETWORKS",
        "Creating storage pool, 200, POOLS",
        "Deleting storage pool, 400, POOLS"
    })
    void theEndOfAnOperationOfLxdOutdatesItsObject(String description, int status, Part part) {
        assertThat(EventRouter.outdated(operation(description, status))).containsExactly(part);
    }

    @Test
    void itsProgressOutdatesNothing() {
        assertThat(EventRouter.outdated(operation("Creating network", 103))).isEmpty();
    }

    private static Event operation(String description, int status) {
        var operation = Map.of("id", "1", "description", description, "status_code", status);
        return new Event(
                "operation", Instant.EPOCH, "m1", "", Json.mapper().valueToTree(operation));
    }
}
