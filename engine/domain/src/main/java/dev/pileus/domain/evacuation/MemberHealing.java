package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.Parallel;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.MaintenanceService;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import dev.pileus.domain.warnings.WarningsService.WarningSubject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Heals one offline member (contract 11.4): marks it as evacuated, has other members take over its
/// instances on shared pools, and warns of the rest. Runs on the leader; another leader continues
/// from the stored [Takeover]s. Thread-safe.
public final class MemberHealing {
    private static final Logger LOG = LoggerFactory.getLogger(MemberHealing.class);

    private final Database database;
    private final PlacementService placement;
    private final HealingPlanner planner;
    private final TakeoverService takeovers;
    private final WarningsService warnings;
    private final Peers peers;
    private final EventHub events;

    public MemberHealing(
            Database database,
            PlacementService placement,
            TakeoverService takeovers,
            WarningsService warnings,
            Peers peers,
            EventHub events) {
        this.database = database;
        this.placement = placement;
        this.planner = new HealingPlanner(database, placement);
        this.takeovers = takeovers;
        this.warnings = warnings;
        this.peers = peers;
        this.events = events;
    }

    /// Returns whether an offline member needs healing: it is not evacuated yet, or one of its
    /// instances still awaits a takeover and has an eligible target.
    boolean isDue(Member member) {
        if (member.phase() != MemberPhase.EVACUATED) {
            return member.phase() != MemberPhase.PENDING;
        }
        var online = placement.online();
        return database.read(reader ->
                Instances.on(reader, member.id()).stream()
                        .anyMatch(instance ->
                                unattended(reader, instance, online).isPresent()
                                        && !planner.candidates(reader, instance, online)
                                                .isEmpty()));
    }

    /// Marks an offline member as evacuated, and has other members take over those of its instances
    /// that can currently be moved.
    ///
    /// @throws ApiException if an instance on shared pools could not be moved
    void heal(Member member) throws InterruptedException {
        if (member.phase() != MemberPhase.EVACUATED) {
            new MaintenanceService(database)
                    .evacuated(member.name(), reader -> begin(reader, member));
        }
        var online = placement.online();
        var targets = new LinkedHashMap<Long, Long>();
        for (var instance : byPriority(member)) {
            database.readLatest(reader -> unattended(reader, instance, online))
                    .flatMap(takeover -> planner.assign(takeover, instance))
                    .ifPresent(target -> targets.put(instance.id(), target));
        }
        Parallel.each(
                List.copyOf(targets.entrySet()),
                Parallel.HEAVY_JOBS,
                step -> request(step.getValue(), step.getKey()));
        report(member);
    }

    private static Batch begin(Reader reader, Member member) {
        var batch = Batch.builder();
        for (var instance : Instances.on(reader, member.id())) {
            var earlier = Takeover.find(reader, instance.id());
            if (HealingPlanner.obstacle(reader, instance).isEmpty()
                    && earlier.filter(found ->
                                    found.source() == member.id()
                                            && found.stage() == Takeover.Stage.FENCING)
                            .isEmpty()) {
                batch.add(Takeover.waiting(instance, true).insert());
            }
        }
        return batch.build();
    }

    private List<StoredInstance> byPriority(Member member) {
        return database.readLatest(reader -> Instances.on(reader, member.id())).stream()
                .sorted(
                        Comparator.comparingLong((StoredInstance instance) ->
                                        instance.number("boot.autostart.priority"))
                                .reversed())
                .toList();
    }

    private static Optional<Takeover> unattended(
            Reader reader, StoredInstance instance, Set<Long> online) {
        return Takeover.find(reader, instance.id())
                .filter(takeover -> takeover.healing() && takeover.isUnattended(online));
    }

    private void request(long target, long instance) throws InterruptedException {
        try {
            takeovers.request(peers, target, instance);
        } catch (ApiException e) {
            LOG.warn("Member {} takes instance {} over later: {}", target, instance, e.text());
        }
    }

    private void report(Member member) {
        var left = warn(member);
        if (database.readLatest(Takeover::all).stream()
                .anyMatch(takeover ->
                        takeover.source() == member.id()
                                && takeover.healing()
                                && takeover.stage() != Takeover.Stage.STARTING)) {
            throw new ApiException(500, left);
        }
        events.publish(LifecycleEvent.of("cluster-member-healed", url(member)));
    }

    /// Raises or resolves the warning about the instances that are still on an offline member, and
    /// returns its text.
    private String warn(Member member) {
        var reasons =
                database.readLatest(reader ->
                        Instances.on(reader, member.id()).stream()
                                .map(instance -> reason(reader, instance))
                                .toList());
        var text =
                "These instances are still on \"%s\", which is offline: %s"
                        .formatted(member.name(), String.join("; ", reasons));
        if (reasons.isEmpty()) {
            warnings.resolve(WarningType.INSTANCES_STRANDED, url(member));
        } else {
            warnings.raise(
                    new WarningSubject(WarningType.INSTANCES_STRANDED, null, url(member)), text);
        }
        return text;
    }

    private static String reason(Reader reader, StoredInstance instance) {
        var error = Takeover.find(reader, instance.id()).map(Takeover::error).orElse("");
        return instance.name()
                + " "
                + HealingPlanner.obstacle(reader, instance)
                        .orElse(
                                error.isEmpty()
                                        ? "is being moved"
                                        : "was not moved (" + error + ")");
    }

    /// Resolves the warnings about members that are back, removed, or have no instance left.
    void resolveWarnings() {
        var online = placement.online();
        var counts = database.read(Instances::counts);
        var stranded =
                database.read(MembersReader::all).stream()
                        .filter(member ->
                                !online.contains(member.id()) && counts.containsKey(member.id()))
                        .map(MemberHealing::url)
                        .toList();
        warnings.unresolved(WarningType.INSTANCES_STRANDED).stream()
                .filter(url -> !stranded.contains(url))
                .forEach(url -> warnings.resolve(WarningType.INSTANCES_STRANDED, url));
    }

    private static String url(Member member) {
        return Urls.of("cluster", "members", member.name());
    }
}
