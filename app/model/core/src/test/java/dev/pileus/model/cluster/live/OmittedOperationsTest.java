package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.Trouble.Unreachable.Cause;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Incus leaves the operations of a member that has lost its power out of the list, without an
/// error.
class OmittedOperationsTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SOON = Duration.ofMillis(20);
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final FakeSource source = new FakeSource();

    @Test
    void aLostMemberNeverSeemsIdleAndWell() throws InterruptedException {
        // The first round of pings proves nothing, so that it cannot overtake the failure.
        for (var read : List.of("ping m2", "state", "resources")) {
            source.broken.put(read, new Trouble.Unreachable(Cause.NOTHING_LISTENS, ""));
        }
        var running =
                Map.of("id", "evacuation", "status_code", StatusCode.RUNNING, "location", "m2");
        source.operations = List.of(Json.mapper().convertValue(running, Operation.class));
        var intervals = new Intervals(NEVER, NEVER, NEVER, SOON, SOON, LIMIT, NEVER, Duration.ZERO);
        try (var live = LiveCluster.open(source, intervals, InstantSource.system())) {
            assertThat(
                            live.awaitImage(
                                    image ->
                                            !image.operations().isEmpty()
                                                    && !image.members().isEmpty(),
                                    LIMIT))
                    .isTrue();

            source.broken.put("ping m2", new Trouble.NoAnswer("timeout"));
            source.operations = List.of();

            assertThat(live.awaitImage(image -> image.operations().isEmpty(), LIMIT)).isTrue();
            assertThat(live.image().member("m2").orElseThrow().answers()).isFalse();
        }
    }
}
