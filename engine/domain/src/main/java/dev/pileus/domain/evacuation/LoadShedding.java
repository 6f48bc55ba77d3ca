package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuatedInstances;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuatedInstances.EvacuatedInstance;
import dev.pileus.domain.evacuation.MemberLoad.Usage;
import dev.pileus.domain.evacuation.RebalanceService.Shed;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.PowerState;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.placement.Placement;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.scriptlet.PlacementRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the instances that this member gives up in a round of rebalancing, and their targets. A
/// move restarts a container, so only those with `cluster.evacuate=migrate` are chosen.
public final class LoadShedding implements RebalanceService.Shedder {
    private static final Logger LOG = LoggerFactory.getLogger(LoadShedding.class);

    /// The instance config key that holds the time of its last rebalancing move, in seconds since
    /// the epoch.
    static final String LAST_MOVE = "volatile.rebalance.last_move";

    /// How long the processor time of the instances is measured.
    private static final Duration SAMPLE = Duration.ofSeconds(2);

    private final Database database;
    private final ThisMember here;
    private final ConfigValues settings;
    private final PlacementService placement;
    private final InstanceRunner power;
    private final Host host;
    private final RebalanceMove move;
    private final InstantSource time;

    /// The last attempt to move each instance, so that one whose move fails is not restarted in
    /// every round.
    private final Map<Long, Instant> attempts = new ConcurrentHashMap<>();

    public LoadShedding(
            Database database,
            ThisMember here,
            ConfigValues settings,
            PlacementService placement,
            InstanceRunner power,
            Host host,
            RebalanceMove move,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.settings = settings;
        this.placement = placement;
        this.power = power;
        this.host = host;
        this.move = move;
        this.time = time;
    }

    /// Returns whether rebalancing may restart an instance to move it, which needs
    /// `cluster.evacuate=migrate`. The default `auto` is no such consent, and `live-migrate` asks
    /// for a move without downtime.
    static boolean allowsRestart(StoredInstance instance) {
        return instance.setting(Instance.EVACUATE).equals("migrate")
                && instance.whole()
                && !instance.own().ephemeral();
    }

    @Override
    public Set<Long> possibleSources() {
        return database.read(Instances::all).stream()
                .filter(LoadShedding::allowsRestart)
                .map(StoredInstance::member)
                .collect(Collectors.toSet());
    }

    @Override
    public MemberLoad load() {
        return host.load().get();
    }

    @Override
    public Shed.Result shed(Shed request) throws InterruptedException {
        var loads = new HashMap<>(request.loads());
        var own = loads.remove(here.id());
        if (own == null) {
            throw new ApiException(400, "The request lacks the load of this member");
        }
        var moves = 0;
        for (var measured : heaviestFirst(movable(), own)) {
            if (moves >= request.most()) {
                break;
            }
            var target = target(measured, own, loads, request.threshold());
            if (target.isPresent()) {
                var instance = measured.resident().instance();
                attempts.put(instance.id(), time.instant());
                moves++;
                if (!move.run(instance, target.get().id())) {
                    break;
                }
                own = own.minus(measured.usage());
                loads.computeIfPresent(target.get().id(), (_, load) -> load.plus(measured.usage()));
            }
        }
        return new Shed.Result(moves);
    }

    private List<EvacuatedInstance> movable() {
        attempts.values().removeIf(attempt -> !isCoolingDown(attempt));
        return database
                .readLatest(reader -> new EvacuatedInstances(here, power).of(reader, Set.of()))
                .stream()
                .filter(resident -> resident.movable() && allowsRestart(resident.instance()))
                .filter(resident -> power.power(resident.instance()) == PowerState.RUNNING)
                .filter(resident -> !wasMovedRecently(resident.instance()))
                .toList();
    }

    private boolean wasMovedRecently(StoredInstance instance) {
        var seconds = instance.ownSetting(LAST_MOVE);
        return attempts.containsKey(instance.id())
                || (seconds.matches("\\d{1,11}")
                        && isCoolingDown(Instant.ofEpochSecond(Long.parseLong(seconds))));
    }

    private boolean isCoolingDown(Instant moved) {
        return Expiry.after(moved, settings.value("cluster.rebalance.cooldown"))
                .filter(time.instant()::isBefore)
                .isPresent();
    }

    /// Measures each instance's CPU and memory use, and sorts the heaviest first, so that the
    /// fewest restarts even out the load.
    private List<Measured> heaviestFirst(List<EvacuatedInstance> residents, MemberLoad own)
            throws InterruptedException {
        if (residents.isEmpty()) {
            return List.of();
        }
        var containers = host.containers();
        var before =
                residents.stream().map(one -> containers.state(one.instance().handle())).toList();
        if (!host.pause().test(SAMPLE)) {
            throw new InterruptedException();
        }
        var measured = new ArrayList<Measured>();
        for (var i = 0; i < residents.size(); i++) {
            var state = containers.state(residents.get(i).instance().handle());
            double nanos = Math.max(0, state.cpu().usage() - before.get(i).cpu().usage());
            measured.add(
                    new Measured(
                            residents.get(i),
                            new Usage(state.memory().usage(), nanos / SAMPLE.toNanos())));
        }
        measured.sort(Comparator.comparingDouble(one -> own.minus(one.usage()).score()));
        return measured;
    }

    /// Returns the member to move an instance to, among the eligible ones to which a move evens out
    /// the load: the choice of the placement scriptlet, or else the least busy one.
    private Optional<PlacementCandidate> target(
            Measured measured, MemberLoad own, Map<Long, MemberLoad> loads, int threshold) {
        var online = placement.online();
        var all = database.readLatest(reader -> placement.candidates(reader, online));
        var candidates =
                Placement.eligible(all, measured.resident().need()).stream()
                        .filter(member -> loads.containsKey(member.id()))
                        .filter(member ->
                                own.gainsByMoving(measured.usage(), load(loads, member), threshold))
                        .sorted(Comparator.comparingDouble(member -> load(loads, member).score()))
                        .toList();
        return candidates.isEmpty()
                ? Optional.empty()
                : choose(measured.resident().instance(), candidates);
    }

    /// Returns the placement scriptlet's choice of target, or else the first candidate. If the
    /// scriptlet refuses, returns empty, which skips only this instance.
    private Optional<PlacementCandidate> choose(
            StoredInstance instance, List<PlacementCandidate> candidates) {
        try {
            return placement
                    .consult(
                            instance.placementRequest(PlacementRequest.Reason.REBALANCE),
                            candidates)
                    .or(() -> Optional.of(candidates.getFirst()));
        } catch (ApiException e) {
            LOG.info("Rebalancing leaves {} here: {}", instance.url(), e.text());
            return Optional.empty();
        }
    }

    private static MemberLoad load(Map<Long, MemberLoad> loads, PlacementCandidate member) {
        return Objects.requireNonNull(loads.get(member.id()));
    }

    private record Measured(EvacuatedInstance resident, Usage usage) {}

    /// Reports the load of this member's host and of its containers.
    ///
    /// @param pause lets the time between two measurements pass; false if interrupted
    public record Host(
            Supplier<MemberLoad> load, Containers containers, Predicate<Duration> pause) {}
}
