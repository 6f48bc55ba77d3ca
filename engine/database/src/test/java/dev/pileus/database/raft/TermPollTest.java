package dev.pileus.database.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.base.Deadline;
import dev.pileus.database.raft.GroupView.Leadership;
import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.wire.WireException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/// Member 1 leads in term 7.
class TermPollTest {
    private static final Leadership THREE = new Leadership(7, 100, Set.of(1L, 2L, 3L), Set.of());
    private static final Map<Long, Long> OWN = Map.of(1L, 7L);
    private static final Duration LONG = Duration.ofMinutes(1);

    private final List<Long> asked = new ArrayList<>();

    @Test
    void asksNoVoterWhenTheReaderCompletesTheMajority() throws Exception {
        poll(_ -> term(7)).confirm(THREE, Map.of(1L, 7L, 3L, 7L), Deadline.in(LONG));
        assertThat(asked).isEmpty();
    }

    @Test
    void countsNeitherAStandByNorAReaderInANewerTerm() {
        var known = Map.of(1L, 7L, 3L, 8L, 4L, 7L);
        assertThatThrownBy(() -> poll(_ -> term(8)).confirm(THREE, known, Deadline.in(LONG)))
                .hasMessage("no majority of the voters follows this member");
        assertThat(asked).containsExactly(2L);
    }

    @Test
    void asksOnlyAsManyAsAMajorityNeeds() throws Exception {
        var five = new Leadership(7, 100, Set.of(1L, 2L, 3L, 4L, 5L), Set.of());
        poll(_ -> term(7)).confirm(five, OWN, Deadline.in(LONG));
        assertThat(asked).hasSize(2);
    }

    @Test
    void needsBothMajoritiesWhileTheVotersChange() {
        var joint = new Leadership(7, 100, Set.of(1L, 2L, 3L), Set.of(1L, 2L));
        var poll = poll(voter -> term(voter == 2 ? 8 : 7));
        assertThatThrownBy(() -> poll.confirm(joint, Map.of(1L, 7L, 3L, 7L), Deadline.in(LONG)))
                .isInstanceOf(WireException.class);
    }

    @Test
    void asksTheOthersWhenOneFails() throws Exception {
        var refused = CompletableFuture.<Long>failedFuture(new WireException("refused"));
        poll(_ -> asked.size() == 1 ? refused : term(7)).confirm(THREE, OWN, Deadline.in(LONG));
        assertThat(asked).containsExactlyInAnyOrder(2L, 3L);
    }

    @Test
    void waitsForASilentVoterOnlyOnce() throws Exception {
        var poll = poll(voter -> voter == asked.getFirst() ? new CompletableFuture<>() : term(7));
        poll.confirm(THREE, OWN, Deadline.in(LONG));
        poll.confirm(THREE, OWN, Deadline.in(LONG));
        assertThat(asked).hasSize(3).endsWith(asked.get(1));
    }

    @Test
    void failsAtTheDeadlineWhenAllAreSilent() {
        var poll = poll(_ -> new CompletableFuture<>());
        assertThatThrownBy(() -> poll.confirm(THREE, OWN, Deadline.in(Duration.ofMillis(20))))
                .hasMessage("no majority of the voters answered in time");
    }

    @Test
    void requestsAreUnderstoodAcrossVersions() {
        var earlier = new ByteWriter().number(42).toBytes();
        assertThat(ReadRequest.decode(earlier).terms(2)).isEmpty();
        var current = new ReadRequest(42, OptionalLong.of(7)).encode();
        assertThat(new ByteReader(current).number()).isEqualTo(42);
        assertThat(ReadRequest.decode(current).terms(2)).isEqualTo(Map.of(2L, 7L));
    }

    private TermPoll poll(LongFunction<CompletableFuture<Long>> voters) {
        return new TermPoll(
                voter -> {
                    asked.add(voter);
                    return voters.apply(voter);
                },
                Duration.ofMillis(1));
    }

    private static CompletableFuture<Long> term(long term) {
        return CompletableFuture.completedFuture(term);
    }
}
