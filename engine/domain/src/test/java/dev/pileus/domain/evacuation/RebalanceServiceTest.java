package dev.pileus.domain.evacuation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Clock;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.evacuation.RebalanceService.LoadQuery;
import dev.pileus.domain.evacuation.RebalanceService.Shed;
import dev.pileus.domain.members.MaintenanceService;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.members.RemoteMember;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RebalanceServiceTest {
    @TempDir Path folder;
    private final Clock clock = new Clock();
    private final Map<Long, Integer> scores = new HashMap<>(Map.of(1L, 60, 2L, 90, 3L, 10));
    private final List<Long> asked = new ArrayList<>();
    private final List<Shed> requests = new ArrayList<>();
    private Set<Long> sources = Set.of(1L, 2L, 3L);
    private int moves = 1;
    private LocalDatabase database;

    @BeforeEach
    void open() {
        database = TestDatabase.cluster(folder, "m1", "m2", "m3");
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void isOffByDefault() {
        after(Duration.ofDays(1), service());
        assertThat(asked).isEmpty();
    }

    @Test
    void asksTheBusiestMemberOncePerInterval() {
        set("cluster.rebalance.interval", "10");
        set("cluster.rebalance.batch", "3");
        var service = service();
        after(Duration.ofMinutes(9), service);
        assertThat(asked).isEmpty();
        after(Duration.ofMinutes(1), service);
        after(Duration.ofMinutes(9), service);
        assertThat(asked).containsExactly(2L);
        assertThat(requests)
                .containsExactly(new Shed(Map.of(1L, load(1), 2L, load(2), 3L, load(3)), 20, 3));
    }

    @Test
    void asksTheNextIfTheBusiestHasNothingToMove() {
        moves = 0;
        round();
        assertThat(asked).containsExactly(2L, 1L);
    }

    @Test
    void asksNoMemberWithoutAnInstanceThatAllowsIt() {
        sources = Set.of(3L);
        round();
        assertThat(asked).isEmpty();
    }

    @Test
    void obeysTheThreshold() {
        set("cluster.rebalance.threshold", "90");
        round();
        assertThat(asked).isEmpty();
    }

    @Test
    void leavesOutMembersThatAreEvacuatedOrDoNotReport() {
        new MaintenanceService(database).evacuated("m3");
        scores.remove(2L);
        round();
        assertThat(asked).isEmpty();
    }

    private void round() {
        set("cluster.rebalance.interval", "1");
        after(Duration.ofMinutes(1), service());
    }

    private void after(Duration time, RebalanceService service) {
        clock.turn(time);
        service.rebalance();
    }

    private RebalanceService service() {
        var members = new Members();
        return new RebalanceService(
                database,
                TestDatabase.member(1, "m1"),
                new ConfigValues(database),
                members,
                members,
                Runnable::run,
                clock);
    }

    private MemberLoad load(long member) {
        var score = scores.get(member);
        if (score == null) {
            throw new ApiException(404, "not found");
        }
        return new MemberLoad(score, 100, score, 100);
    }

    private Shed.Result shed(long member, Shed request) {
        asked.add(member);
        requests.add(request);
        return new Shed.Result(moves);
    }

    private void set(String key, String value) {
        database.change(_ ->
                Batch.builder()
                        .one("INSERT INTO config (key, value) VALUES (?, ?)", key, value)
                        .build());
    }

    /// Answers for the leader, which is member 1, and for the others.
    private final class Members implements Peers, RebalanceService.Shedder {
        @Override
        public Set<Long> possibleSources() {
            return sources;
        }

        @Override
        public MemberLoad load() {
            return RebalanceServiceTest.this.load(1);
        }

        @Override
        public Shed.Result shed(Shed request) {
            return RebalanceServiceTest.this.shed(1, request);
        }

        @Override
        public List<Member> online() {
            return database.read(MembersReader::all).stream().filter(it -> it.id() != 1).toList();
        }

        @Override
        public boolean answers(RemoteMember member) {
            return true;
        }

        @Override
        public <A> A ask(RemoteMember member, Message<A> message) {
            return message.answer()
                    .cast(
                            message instanceof LoadQuery
                                    ? RebalanceServiceTest.this.load(member.id())
                                    : RebalanceServiceTest.this.shed(member.id(), (Shed) message));
        }

        @Override
        public boolean fetch(RemoteMember member, Message<Message.Content> message, Reader reader) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <A> A send(RemoteMember member, Message<A> message, InputStream stream) {
            throw new UnsupportedOperationException();
        }
    }
}
