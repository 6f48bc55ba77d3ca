package dev.pileus.model.history.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberUsageLogTest {
    private final MemberUsageLog log = new MemberUsageLog();

    @Test
    void leavesGapsWhileAMemberOrTheClusterDoesNotAnswer() {
        var scenes =
                List.of(
                        scene(),
                        scene().silent("m2"),
                        scene(),
                        scene().interrupted(new Trouble.NoAnswer("timeout")),
                        scene());
        var now = Instant.EPOCH;
        for (var scene : scenes) {
            now = now.plusSeconds(10);
            log.add(scene.image(), now);
            log.add(scene.image(), now.plusSeconds(9));
        }

        var history = UsageHistory.recent(log.samples("m2"), now);

        assertThat(history.samples()).hasSize(5);
        assertThat(history.curves(List.of(Figure.MEMORY)).lines().get(Figure.MEMORY)).hasSize(3);
        assertThat(history.current(Figure.MEMORY)).hasValue(4L << 30);
    }

    private static Scene scene() {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2").uses("m2", 4, 1);
    }
}
