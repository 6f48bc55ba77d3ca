package dev.pileus.database.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Example;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// All members stop while a membership is logged but not committed. A daemon checks its peers
/// against the trust store in its replica, so no leader is elected unless that stays readable.
class RestartIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /// Longer than a member without a leader waits before it compares itself with the others.
    private static final Duration WITHOUT_LEADER = Duration.ofSeconds(7);

    private static final Map<Long, RaftRole> ALL =
            Map.of(1L, RaftRole.VOTER, 2L, RaftRole.VOTER, 3L, RaftRole.VOTER, 4L, RaftRole.VOTER);

    @TempDir Path folder;

    @Test
    void membersThatReturnBeforeTheQuorumKeepReadingAndElectALeader() throws IOException {
        try (var group = TestGroup.voters(folder, 4)) {
            group.awaitLeader().write(Batch.of(Example.member(1, "trusted")));
            await().atMost(TIMEOUT).until(() -> !group.namesEverywhere().containsValue(List.of()));
            // Repeats the attempt if the leader steps down before it has passed the entry on.
            var early =
                    await().atMost(TIMEOUT.multipliedBy(3))
                            .ignoreExceptionsInstanceOf(DatabaseException.class)
                            .until(
                                    () -> logRemovalWithoutQuorum(group),
                                    logged -> logged.size() == 2);
            for (var member : ALL.keySet()) {
                group.crash(member);
            }

            for (var member : early) {
                group.reopen(member);
            }
            await().during(WITHOUT_LEADER)
                    .atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(group.namesEverywhere().values())
                                    .containsOnly(List.of("trusted")));

            for (var member : others(early)) {
                group.reopen(member);
            }
            assertThat(TestGroup.names(group.awaitLeader())).containsExactly("trusted");
        }
    }

    /// Cuts two voters off and asks to remove one. Returns the members that have logged that.
    private static List<Long> logRemovalWithoutQuorum(TestGroup group) {
        ALL.keySet().forEach(group.network::mend);
        group.assign(ALL);
        var leader = group.awaitLeader();
        var connected = List.of(group.leaderId(), group.followerId());
        var goal = new HashMap<>(ALL);
        goal.remove(others(connected).getFirst());
        others(connected).forEach(group.network::cut);
        assertThatThrownBy(() -> leader.assign(goal)).isInstanceOf(DatabaseException.class);
        return connected.stream().filter(id -> group.member(id).roles().equals(goal)).toList();
    }

    private static List<Long> others(List<Long> members) {
        return ALL.keySet().stream().filter(id -> !members.contains(id)).toList();
    }
}
