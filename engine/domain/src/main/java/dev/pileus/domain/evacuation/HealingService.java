package dev.pileus.domain.evacuation;

import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.peers.Peers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts the [MemberHealing] of members that have been offline for longer than
/// `cluster.healing_threshold`.
public final class HealingService {
    private static final Logger LOG = LoggerFactory.getLogger(HealingService.class);
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final Database database;
    private final ThisMember here;
    private final Liveness liveness;
    private final ConfigValues settings;
    private final OperationsService operations;
    private final Peers peers;
    private final MemberHealing healing;
    private final InstantSource time;

    /// The IDs of the offline members for which a healing operation is running.
    private final Set<Long> underWay = ConcurrentHashMap.newKeySet();

    private Instant looked;

    public HealingService(
            Database database,
            ThisMember here,
            Liveness liveness,
            ConfigValues settings,
            OperationsService operations,
            Peers peers,
            MemberHealing healing,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.liveness = liveness;
        this.settings = settings;
        this.operations = operations;
        this.peers = peers;
        this.healing = healing;
        this.time = time;
        this.looked = time.instant();
    }

    /// Checks for members to heal, at most once a minute. Called by the leader in each heartbeat
    /// round, from a single thread.
    ///
    /// @return the operations that it started
    public List<Operation> heal() {
        var now = time.instant();
        if (now.isBefore(looked.plus(PAUSE))) {
            return List.of();
        }
        looked = now;
        healing.resolveWarnings();
        var threshold = threshold();
        if (threshold.isZero()) {
            return List.of();
        }
        return database.read(MembersReader::all).stream()
                .filter(member -> member.id() != here.id() && !underWay.contains(member.id()))
                .filter(member -> !liveness.isOnline(member.id(), threshold))
                .filter(healing::isDue)
                .filter(this::isSilent)
                .map(this::heal)
                .toList();
    }

    /// Returns the healing threshold, raised to the offline threshold if lower; zero disables
    /// healing.
    private Duration threshold() {
        var seconds = settings.number("cluster.healing_threshold");
        return seconds <= 0
                ? Duration.ZERO
                : Duration.ofSeconds(
                        Math.max(seconds, settings.number("cluster.offline_threshold")));
    }

    private boolean isSilent(Member member) {
        var answers = peers.answers(member);
        if (answers) {
            LOG.warn("{} gives no heartbeats but answers: it is not healed", member.name());
        }
        return !answers;
    }

    private Operation heal(Member member) {
        var started =
                operations.start(
                        BackgroundTask.of(
                                "Healing cluster",
                                _ -> {
                                    if (underWay.add(member.id())) {
                                        try {
                                            healing.heal(member);
                                        } finally {
                                            underWay.remove(member.id());
                                        }
                                    }
                                }));
        LOG.info("Heals {}: operation {}", member.name(), started.id());
        return started;
    }
}
