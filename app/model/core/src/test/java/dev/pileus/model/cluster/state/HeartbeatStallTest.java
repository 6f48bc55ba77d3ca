package dev.pileus.model.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeartbeatStallTest {
    private static final Duration THRESHOLD = Duration.ofSeconds(20);

    @Test
    void leavesOutAMemberThatHasMissedTheLastRound() {
        assertThat(HeartbeatStall.heardLast(heardAt(30, 30, 27), THRESHOLD))
                .containsExactlyInAnyOrder("m1", "m2");
    }

    @Test
    void allowsForARoundWhoseAnswersHaveTimesOfTheirOwn() {
        assertThat(HeartbeatStall.heardLast(heardAt(36, 33, 30, 21), THRESHOLD))
                .containsExactlyInAnyOrder("m1", "m2", "m3");
    }

    @Test
    void trustsTheStatusUnlessTheLeaderIsOffline() {
        assertThat(HeartbeatStall.heardLast(heardAt(30, 30, 30).subList(1, 3), THRESHOLD))
                .isEmpty();
    }

    /// Returns offline members by the second of their last heartbeat. The first one leads.
    private static List<ClusterMember> heardAt(int... seconds) {
        return IntStream.range(0, seconds.length)
                .mapToObj(at -> offline(at + 1, seconds[at]))
                .toList();
    }

    private static ClusterMember offline(int number, int second) {
        return new ClusterMember(
                "m" + number,
                "",
                true,
                "Offline",
                "No heartbeat for 1m (2026-12-28 02:31:" + second + " +0000)",
                "",
                List.of(number == 1 ? "database-leader" : "database"),
                "",
                "",
                Map.of(),
                List.of());
    }
}
