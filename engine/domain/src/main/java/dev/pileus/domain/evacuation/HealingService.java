package dev.pileus.domain.evacuation;

import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.members.MaintenanceService;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import dev.pileus.domain.warnings.WarningsService.WarningSubject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Marks members as evacuated that have been offline for longer than `cluster.healing_threshold`
/// (contract 11.4). Only instances on shared storage could restart elsewhere, and this server has
/// none, so all instances keep their files and database rows and return with their member.
public final class HealingService {
    private static final Logger LOG = LoggerFactory.getLogger(HealingService.class);
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final Database database;
    private final ThisMember here;
    private final MaintenanceService maintenance;
    private final Liveness liveness;
    private final ConfigValues settings;
    private final OperationsService operations;
    private final WarningsService warnings;
    private final Peers peers;
    private final EventHub events;
    private final InstantSource time;
    private Instant looked;

    public HealingService(
            Database database,
            ThisMember here,
            MaintenanceService maintenance,
            Liveness liveness,
            ConfigValues settings,
            OperationsService operations,
            WarningsService warnings,
            Peers peers,
            EventHub events,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.maintenance = maintenance;
        this.liveness = liveness;
        this.settings = settings;
        this.operations = operations;
        this.warnings = warnings;
        this.peers = peers;
        this.events = events;
        this.time = time;
        this.looked = time.instant();
    }

    /// Checks for members to heal, at most once a minute. Called by the leader in each heartbeat
    /// round, from a single thread.
    public void heal() {
        var threshold = threshold();
        var now = time.instant();
        if (threshold.isZero() || now.isBefore(looked.plus(PAUSE))) {
            return;
        }
        looked = now;
        database.read(MembersReader::all).stream()
                .filter(member -> member.phase() == MemberPhase.CREATED)
                .filter(member -> member.id() != here.id())
                .filter(member -> !liveness.isOnline(member.id(), threshold))
                .forEach(this::heal);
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

    private void heal(Member member) {
        if (peers.answers(member)) {
            LOG.warn("{} gives no heartbeats but answers: it is not healed", member.name());
            return;
        }
        var started =
                operations.start(
                        BackgroundTask.of("Healing cluster", progress -> markEvacuated(member)));
        LOG.info("Heals {}: operation {}", member.name(), started.id());
    }

    private void markEvacuated(Member member) {
        maintenance.evacuated(member.name());
        var stranded =
                database.readLatest(reader -> Instances.on(reader, member.id())).stream()
                        .map(StoredInstance::name)
                        .collect(Collectors.joining(", "));
        var url = Urls.of("cluster", "members", member.name());
        if (!stranded.isEmpty()) {
            warnings.raise(
                    WarningSubject.of(WarningType.INSTANCES_STRANDED, here.id(), url),
                    "Only \"%s\" has the storage of these instances, which come back with it: %s"
                            .formatted(member.name(), stranded));
        }
        events.publish(LifecycleEvent.of("cluster-member-healed", url));
    }
}
