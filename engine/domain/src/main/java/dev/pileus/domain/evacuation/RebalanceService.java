package dev.pileus.domain.evacuation;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.ClusterMember;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the rounds of `cluster.rebalance.interval` on the leader: compares the members' loads, and
/// has the busiest member that can do so give up instances. A member that does not report its load,
/// as one of an earlier release, neither gives nor takes any.
public final class RebalanceService {
    private static final Logger LOG = LoggerFactory.getLogger(RebalanceService.class);

    private final Database database;
    private final ThisMember here;
    private final ConfigValues settings;
    private final Peers peers;
    private final Shedder local;
    private final Executor background;
    private final InstantSource time;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile Instant lastRound;

    /// Creates the service.
    ///
    /// @param local reports this member's load and moves its instances
    /// @param background runs a round, which may take hours
    public RebalanceService(
            Database database,
            ThisMember here,
            ConfigValues settings,
            Peers peers,
            Shedder local,
            Executor background,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.settings = settings;
        this.peers = peers;
        this.local = local;
        this.background = background;
        this.time = time;
        this.lastRound = time.instant();
    }

    /// Starts a rebalancing round if one is due. The interval counts from the end of the previous
    /// round, so that the load averages reflect its moves. Called by the leader in each heartbeat
    /// round.
    public void rebalance() {
        var minutes = settings.number("cluster.rebalance.interval");
        if (minutes > 0
                && !time.instant().isBefore(lastRound.plus(Duration.ofMinutes(minutes)))
                && running.compareAndSet(false, true)) {
            background.execute(this::attempt);
        }
    }

    private void attempt() {
        try {
            round();
        } catch (ApiException | DatabaseException e) {
            LOG.warn("A round of rebalancing failed: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lastRound = time.instant();
            running.set(false);
        }
    }

    private void round() throws InterruptedException {
        var batch = settings.number("cluster.rebalance.batch");
        var sources = local.possibleSources();
        if (batch <= 0 || sources.isEmpty()) {
            return;
        }
        var loads = loads();
        var request = new Shed(loads, settings.number("cluster.rebalance.threshold"), batch);
        var busiestFirst =
                loads.entrySet().stream()
                        .filter(member -> sources.contains(member.getKey()))
                        .filter(member ->
                                loads.values().stream()
                                        .anyMatch(other ->
                                                member.getValue()
                                                        .exceeds(other, request.threshold())))
                        .sorted(Comparator.comparingDouble(member -> -member.getValue().score()))
                        .map(Map.Entry::getKey)
                        .toList();
        for (long source : busiestFirst) {
            // Ends the round once a member has moved an instance, since the measured loads are then
            // out of date.
            if (shed(source, request).moves() > 0) {
                return;
            }
        }
    }

    private Map<Long, MemberLoad> loads() {
        var others = peers.online().stream().filter(RebalanceService::takesPart).toList();
        var loads = new HashMap<>(peers.askAll(others, new LoadQuery()));
        if (takesPart(member(here.id()))) {
            loads.put(here.id(), local.load());
        }
        loads.values().removeIf(load -> !load.known());
        return loads;
    }

    private static boolean takesPart(Member member) {
        return !member.phase().inMaintenance()
                && member.config().getOrDefault(ClusterMember.SCHEDULER, "all").equals("all");
    }

    private Shed.Result shed(long source, Shed request) throws InterruptedException {
        return source == here.id() ? local.shed(request) : peers.ask(member(source), request);
    }

    private Member member(long id) {
        return database.read(reader -> MembersReader.known(reader, id));
    }

    /// The rebalancing work that each member does locally: reporting its load and moving its
    /// instances away.
    public interface Shedder {
        /// Returns the ids of all members with an instance that allows rebalancing.
        Set<Long> possibleSources();

        MemberLoad load();

        /// Moves instances from this member to less busy ones.
        Shed.Result shed(Shed request) throws InterruptedException;
    }

    /// Requests the load of a member's host.
    @JsonTypeName("RebalanceService.LoadQuery")
    public record LoadQuery() implements Message<MemberLoad> {
        @Override
        public Class<MemberLoad> answer() {
            return MemberLoad.class;
        }

        @Override
        public Duration timeout() {
            return GLANCE;
        }
    }

    /// Requests that a member move instances to less busy ones.
    ///
    /// @param loads of all members that take part, by id
    /// @param threshold `cluster.rebalance.threshold`
    /// @param most the maximum number of moves
    @JsonTypeName("RebalanceService.Shed")
    public record Shed(Map<Long, MemberLoad> loads, int threshold, int most)
            implements Message<Shed.Result> {
        public Shed {
            loads = Map.copyOf(loads);
        }

        @Override
        public Class<Result> answer() {
            return Result.class;
        }

        @Override
        public Duration timeout() {
            return Duration.ofDays(1);
        }

        /// A member's reply to a request to move instances to less busy members.
        ///
        /// @param moves the number of attempted moves; a failed one has cost a restart as well
        public record Result(int moves) {}
    }
}
