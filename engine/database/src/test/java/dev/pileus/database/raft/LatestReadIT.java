package dev.pileus.database.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.Example;
import dev.pileus.database.StaleReads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads of the newest state are never stale, whoever leads.
class LatestReadIT {
    @TempDir Path folder;

    @Test
    void aLeaderThatIsCutOffDoesNotAnswerWithOldData() throws Exception {
        try (var group = TestGroup.voters(folder, 3)) {
            var old = group.leaderId();
            var other = group.followerId();
            group.member(other).write(Batch.of(Example.member(1, "before")));
            group.network.cut(old);
            await().atMost(Duration.ofSeconds(15))
                    .until(() ->
                            group.running().entrySet().stream()
                                    .anyMatch(member ->
                                            member.getKey() != old && member.getValue().leads()));
            group.member(other).write(Batch.of(Example.member(2, "after")));
            assertThatThrownBy(() -> latest(group.member(old)))
                    .isInstanceOf(NoLeaderException.class)
                    .hasMessageContaining("no majority");
            // what it has may still be looked at
            assertThat(TestGroup.names(group.member(old))).containsExactly("before");
            group.network.mend(old);
            // the loss is known to it: it may be told so once more before it hears of the new
            // leader
            await().atMost(Duration.ofSeconds(15))
                    .ignoreExceptionsInstanceOf(NoLeaderException.class)
                    .untilAsserted(() ->
                            assertThat(latest(group.member(old)))
                                    .containsExactly("before", "after"));
        }
    }

    @Test
    void everyMemberSeesEveryAcknowledgedWriteAtOnce() throws Exception {
        try (var group = TestGroup.voters(folder, 3)) {
            for (var i = 1; i <= 30; i++) {
                var writer = group.member(1 + i % 3);
                var reader = group.member(1 + (i + 1) % 3);
                writer.write(Batch.of(Example.member(i, "node" + i)));
                assertThat(latest(reader)).hasSize(i);
            }
        }
    }

    @Test
    void aMemberThatWasAwayShowsWhatItHasMissed() throws Exception {
        try (var group = TestGroup.voters(folder, 3)) {
            var away = group.followerId();
            group.crash(away);
            for (var i = 1; i <= 30; i++) {
                group.awaitLeader().write(Batch.of(Example.member(i, "node" + i)));
            }
            assertThat(latest(group.reopen(away))).hasSize(30);
        }
    }

    @Test
    void aReplicaThatLacksItsOwnWriteAnswersOnlyReadsThatMayBeStale() throws Exception {
        try (var group = TestGroup.voters(folder, 3)) {
            var id = group.followerId();
            var follower = group.member(id);
            follower.write(Batch.of(Example.member(1, "applied")));
            assertThat(TestGroup.names(follower)).containsExactly("applied");
            group.network.silence(id);
            follower.write(Batch.of(Example.member(2, "acknowledged")));
            group.network.cut(id);

            assertThat(StaleReads.after(Duration.ofMillis(100), () -> TestGroup.names(follower)))
                    .containsExactly("applied");
            assertThatThrownBy(() -> TestGroup.names(follower))
                    .isInstanceOf(NoLeaderException.class)
                    .hasMessageContaining("did not reach entry");
        }
    }

    @Test
    void readsAddNothingToTheLog() throws Exception {
        try (var group = TestGroup.voters(folder, 3)) {
            var leader = group.awaitLeader();
            leader.write(Batch.of(Example.member(1, "node1")));
            var follower = group.member(group.followerId());
            assertThat(latest(follower)).hasSize(1);
            var before = leader.lastLogged();
            for (var i = 0; i < 40; i++) {
                assertThat(latest(follower)).hasSize(1);
                assertThat(latest(leader)).hasSize(1);
            }
            assertThat(leader.lastLogged()).isEqualTo(before);
        }
    }

    @Test
    void withoutAMajorityNothingIsWrittenAndTheReasonIsToldSoon() throws Exception {
        try (var group = TestGroup.voters(folder, 2)) {
            var gone = group.followerId();
            var left = group.member(group.leaderId());
            group.crash(gone);
            assertThat(left.leaderTimeout()).isLessThanOrEqualTo(TestGroup.TIMING.timeout());
            assertRefusesWrite(left);
            // the loss is known: the next ones wait for one election
            assertRefusesWrite(left);
            assertThat(left.leaderTimeout()).isLessThanOrEqualTo(TestGroup.TIMING.electionMax());
            assertRefusesWrite(left);
            group.reopen(gone);
            await().atMost(Duration.ofSeconds(15))
                    .ignoreExceptionsInstanceOf(NoLeaderException.class)
                    .untilAsserted(() -> left.write(Batch.of(Example.member(1, "node1"))));
            assertThat(latest(left)).containsExactly("node1");
        }
    }

    private static void assertRefusesWrite(Database database) {
        assertThatThrownBy(() -> database.write(Batch.of(Example.member(1, "node1"))))
                .isInstanceOf(NoLeaderException.class)
                .hasMessageContaining("no majority of the database members answered");
    }

    private static List<String> latest(Database database) {
        return database.readLatest(reader ->
                reader.select("SELECT name FROM members ORDER BY id")
                        .list(row -> row.text("name")));
    }
}
