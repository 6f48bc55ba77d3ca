package dev.pileus.domain.members;

import dev.pileus.database.Database;
import dev.pileus.domain.members.roles.DatabaseRole;
import dev.pileus.domain.members.roles.RoleAssignment;
import dev.pileus.domain.members.roles.RoleAssignment.RoleCandidate;
import dev.pileus.domain.members.roles.RoleAssignment.RoleStep;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Assigns the database roles, one change at a time. Used only on the leader.
public final class RolesService {
    private static final Logger LOG = LoggerFactory.getLogger(RolesService.class);

    /// How long a member may still answer heartbeats after it announced its shutdown.
    private static final Duration STOP = Duration.ofSeconds(10);

    private final Database database;
    private final RaftMembership raft;
    private final Liveness liveness;
    private final ClusterSettings settings;
    private final ReentrantLock changing = new ReentrantLock();
    private final InstantSource time;
    private final Set<Long> leaving = ConcurrentHashMap.newKeySet();
    private final Map<Long, Instant> stopping = new ConcurrentHashMap<>();

    public RolesService(
            Database database,
            RaftMembership raft,
            Liveness liveness,
            ClusterSettings settings,
            InstantSource time) {
        this.database = database;
        this.raft = raft;
        this.liveness = liveness;
        this.settings = settings;
        this.time = time;
    }

    /// Reassigns the roles to match the current members and their liveness.
    public void rebalance() {
        changing.lock();
        try {
            demoteNonMembers();
            apply(candidates ->
                    RoleAssignment.steps(
                            staying(candidates), settings.roleLimits(), raft.roles().leader()));
        } finally {
            changing.unlock();
        }
    }

    private List<RoleCandidate> staying(List<RoleCandidate> candidates) {
        return candidates.stream().filter(member -> !leaving.contains(member.id())).toList();
    }

    /// Records that a member is shutting down. Called on every member that may lead next.
    public void stopping(long member) {
        stopping.put(member, time.instant());
    }

    /// Records that a member has started again after announcing its shutdown, so that it can be
    /// given database roles.
    public void started(long member) {
        stopping.remove(member);
    }

    /// Hands over the vote of a member that is about to shut down.
    public void beforeStop(long member) {
        stopping(member);
        apply(candidates -> RoleAssignment.beforeStop(candidates, settings.roleLimits(), member));
    }

    /// Demotes a member to spare, and runs its removal while it is excluded from promotion.
    public void without(long member, Runnable removal) {
        leaving.add(member);
        try {
            apply(candidates ->
                    RoleAssignment.beforeRemoval(candidates, settings.roleLimits(), member));
            removal.run();
        } finally {
            leaving.remove(member);
        }
    }

    /// Demotes a lost member to spare without promoting another; [#rebalance] does that later.
    ///
    /// @return false if it was already a spare
    public boolean dismiss(long member) {
        changing.lock();
        try {
            if (raft.roles().of(member) == DatabaseRole.SPARE) {
                return false;
            }
            LOG.warn("Member {} loses its part in the database, as an administrator asks", member);
            // Marks the member as stopping: it may still count as online, and must not be promoted
            // again at once.
            stopping.put(member, time.instant());
            raft.apply(new RoleStep(Map.of(member, DatabaseRole.SPARE)));
            return true;
        } finally {
            changing.unlock();
        }
    }

    /// Transfers leadership to another voter, promoting one first if necessary.
    ///
    /// @return the new leader's id; empty if no member can take over
    public OptionalLong handLeadOver(long leader) {
        changing.lock();
        try {
            apply(candidates ->
                    RoleAssignment.beforeTransfer(candidates, settings.roleLimits(), leader));
            var next = RoleAssignment.nextLeader(candidates(), leader);
            next.ifPresent(raft::transferLeadership);
            return next;
        } finally {
            changing.unlock();
        }
    }

    private void apply(Function<List<RoleCandidate>, List<RoleStep>> plan) {
        changing.lock();
        try {
            for (var step : plan.apply(candidates())) {
                LOG.info("Changing the roles of the database: {}", step.changes());
                raft.apply(step);
            }
        } finally {
            changing.unlock();
        }
    }

    /// Demotes voters and stand-bys that are no longer members, left by an interrupted removal.
    private void demoteNonMembers() {
        var members = database.read(MembersRepository::accepted).stream().map(Member::id).toList();
        for (var holder : raft.roles().roles().keySet()) {
            if (!members.contains(holder)) {
                LOG.warn("Member {} holds the database and is in no list: dismissing it", holder);
                raft.apply(new RoleStep(Map.of(holder, DatabaseRole.SPARE)));
            }
        }
    }

    private List<RoleCandidate> candidates() {
        var roles = raft.roles();
        var threshold = settings.offlineThreshold();
        return database.read(MembersRepository::accepted).stream()
                .map(member ->
                        new RoleCandidate(
                                member.id(),
                                member.failureDomain(),
                                roles.of(member.id()),
                                roles.isLeader(member.id())
                                        || (isStaying(member.id())
                                                && liveness.isOnline(member.id(), threshold)),
                                member.phase().inMaintenance()))
                .toList();
    }

    /// Returns false for a member that announced its shutdown and has not responded since, although
    /// it appears online until the offline threshold has passed.
    private boolean isStaying(long member) {
        var said = stopping.get(member);
        return said == null || said.plus(STOP).isBefore(liveness.lastHeard(member));
    }

    /// Changes the Raft configuration. Changes block until they take effect, and work only on the
    /// leader.
    public interface RaftMembership {
        /// Returns the currently known leader and roles.
        DatabaseRoles roles();

        /// Applies one change of database roles to the Raft configuration. Members that it adds are
        /// contacted at their stored addresses.
        void apply(RoleStep step);

        /// Transfers leadership to another voter.
        void transferLeadership(long member);
    }
}
