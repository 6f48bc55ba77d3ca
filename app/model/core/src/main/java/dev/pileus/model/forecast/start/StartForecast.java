package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import dev.pileus.model.forecast.start.StartRisk.Stage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Runs every [StartCheck] for a series of arrivals, each of which takes memory and room from the
/// later ones. Not thread-safe.
public final class StartForecast {
    private final ClusterImage image;
    private final List<StartCheck> checks;
    private final Residents placed;
    private final Neighbours neighbours;
    private final Set<AttachedVolume> carried = new HashSet<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final Map<Found, List<InstanceKey>> found = new LinkedHashMap<>();

    private record Found(Cause cause, List<String> targets) {}

    /// What becomes of one instance.
    public enum Prospect {
        SUCCEEDS,
        START_MAY_FAIL,
        COPY_MAY_FAIL,
        START_FAILS,
        COPY_FAILS;

        public boolean fails() {
            return this == START_FAILS || this == COPY_FAILS;
        }

        /// Returns whether the instance may never reach its target.
        public boolean mayStay() {
            return this == COPY_MAY_FAIL || this == COPY_FAILS;
        }
    }

    /// Creates the forecast of an evacuation or a restore.
    public StartForecast(ClusterImage image) {
        this(image, false);
    }

    /// Creates the forecast of moves, after which no restore brings a stopped instance back.
    public static StartForecast ofMoves(ClusterImage image) {
        return new StartForecast(image, true);
    }

    private StartForecast(ClusterImage image, boolean lasting) {
        this.image = image;
        var residents = image.instancesByMember();
        residents.forEach((member, instances) -> counts.put(member, instances.size()));
        var availability = new Availability.Lookup(image);
        var usage = new HostUsage(residents);
        placed = new Residents(residents);
        neighbours = new Neighbours(image);
        checks =
                List.of(
                        new PoolStatusCheck(availability),
                        new PoolRoomCheck(image, residents),
                        new AttachedVolumeCheck(image, carried),
                        new DepartureCheck(
                                image, availability, MemberCertificates.untrusted(image), lasting),
                        new ProjectGroupCheck(image),
                        new NetworkStatusCheck(image, availability, usage),
                        new HostDeviceCheck(image, usage),
                        new ProxyPortCheck(placed),
                        new ExclusiveUseCheck(image, placed),
                        new BridgeCheck(image, placed, lasting),
                        new HostTrafficCheck(image),
                        new IdmapCheck(placed),
                        new IdRoomCheck(IdRoom.in(image)),
                        new ArchitectureCheck(image),
                        new HypervisorCheck(image),
                        new StartSettingsCheck(image.server()),
                        new FreeMemoryCheck(new MemoryEstimate(image, residents)));
    }

    /// Checks the instances of a move, which bring their local volumes along, and returns the worst
    /// prospect.
    public Prospect add(PlannedMove move) {
        carried.addAll(move.attached());
        return arrivals(move)
                .map(arrival -> add(arrival.instance(), List.of(move.to()), arrival.mode()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /// Returns what [#add(PlannedMove)] would, and counts nothing on the target.
    public Prospect probe(PlannedMove move) {
        carried.addAll(move.attached());
        var worst =
                arrivals(move)
                        .flatMap(arrival -> causes(arrival, applying(arrival)).stream())
                        .map(StartForecast::prospect)
                        .max(Comparator.naturalOrder());
        move.attached().forEach(carried::remove);
        return worst.orElse(Prospect.SUCCEEDS);
    }

    private Stream<Arrival> arrivals(PlannedMove move) {
        return move.parts().stream()
                .map(part ->
                        new Arrival(
                                image.instance(part.instance()).orElseThrow(),
                                move.to(),
                                ArrivalMode.of(part.impact())));
    }

    private List<StartCheck> applying(Arrival arrival) {
        return checks.stream()
                .filter(check -> (arrival.runs() || check.coversCopy()) && check.concerns(arrival))
                .toList();
    }

    /// Checks an instance on each of its possible targets, and counts it on the one with the fewest
    /// instances, which servers prefer.
    public Prospect add(Instance instance, List<String> targets, ArrivalMode mode) {
        var likeliest =
                targets.stream().min(Comparator.comparingInt(name -> counts.getOrDefault(name, 0)));
        if (likeliest.isEmpty()) {
            return Prospect.SUCCEEDS;
        }
        var expected = new Arrival(instance, likeliest.get(), mode);
        var applying = applying(expected);
        var causes = new LinkedHashMap<Cause, List<String>>();
        var prospects = EnumSet.noneOf(Prospect.class);
        for (var target : targets) {
            var there = causes(expected.on(target), applying);
            there.forEach(
                    cause -> causes.computeIfAbsent(cause, _ -> new ArrayList<>()).add(target));
            prospects.add(
                    there.stream()
                            .map(StartForecast::prospect)
                            .max(Comparator.naturalOrder())
                            .orElse(Prospect.SUCCEEDS));
        }
        var prospect = combine(prospects);
        causes.forEach((cause, members) -> {
            boolean everywhere = cause.isOutage() ? members.equals(targets) : prospect.fails();
            found.computeIfAbsent(
                            new Found(everywhere ? cause : cause.doubted(), members),
                            _ -> new ArrayList<>())
                    .add(InstanceKey.of(instance));
        });

        if (prospect != Prospect.COPY_FAILS) {
            counts.merge(expected.target(), expected.moves() ? 1 : 0, Integer::sum);
            applying.forEach(check -> check.reserve(expected));
            placed.add(expected);
            neighbours.add(expected, targets);
        }
        return prospect;
    }

    /// Returns a member's load with the memory and the room that the arrivals so far take.
    public MemberLoad afterArrivals(String member, MemberLoad load) {
        var grown = load;
        for (var check : checks) {
            grown = check.afterArrivals(member, grown);
        }
        return grown;
    }

    /// Returns those of the [#failedStarts] whose cause Health reports.
    public static List<StartRisk> refusedStarts(ClusterImage image, List<Instance> instances) {
        return failedStarts(image, instances).stream().filter(StartRisk::isRefusal).toList();
    }

    /// Returns why instances are certain not to start on their own members.
    public static List<StartRisk> failedStarts(ClusterImage image, List<Instance> instances) {
        var starts = ofMoves(image);
        instances.forEach(instance ->
                starts.add(instance, List.of(instance.location()), ArrivalMode.STARTED));
        return starts.risks().stream().filter(StartRisk::isCertain).toList();
    }

    /// Returns the risks of all arrivals so far, failures before outages, the surest first.
    public List<StartRisk> risks() {
        var risks =
                found.entrySet().stream()
                        .map(entry ->
                                new StartRisk(
                                        entry.getKey().cause(),
                                        entry.getValue(),
                                        entry.getKey().targets()));
        return Stream.concat(risks, neighbours.risks())
                .sorted(
                        Comparator.comparing((StartRisk risk) -> risk.cause().isOutage())
                                .thenComparing(risk -> risk.cause().likelihood()))
                .toList();
    }

    /// Returns the effect on an instance, given the one that it has if all goes well.
    public UserImpact impact(Instance instance, Prospect prospect, UserImpact planned) {
        if (planned == UserImpact.WAS_STOPPED) {
            return planned;
        }
        return switch (prospect) {
            case SUCCEEDS -> planned;
            case START_MAY_FAIL, COPY_MAY_FAIL -> UserImpact.NOT_PREDICTABLE;
            case START_FAILS -> UserImpact.STOPPED_BY_FAILURE;
            case COPY_FAILS ->
                    instance.isUp()
                                    && (planned == UserImpact.STAYS_UP
                                            || image.capabilities()
                                                    .instances()
                                                    .resumesAfterFailedMove())
                            ? UserImpact.LEFT_RUNNING
                            : UserImpact.STOPPED_BY_FAILURE;
        };
    }

    private static List<Cause> causes(Arrival arrival, List<StartCheck> applying) {
        return applying.stream()
                .flatMap(check -> check.check(arrival))
                .map(cause -> arrival.mode() == ArrivalMode.LIVE ? cause.duringCopy() : cause)
                .filter(cause -> arrival.runs() || cause.stage() != Stage.START)
                .distinct()
                .toList();
    }

    private static Prospect prospect(Cause cause) {
        if (!cause.suggestsFault()) {
            return Prospect.SUCCEEDS;
        }
        boolean copy = cause.stage() == Stage.COPY;
        return switch (cause.likelihood()) {
            case CERTAIN -> copy ? Prospect.COPY_FAILS : Prospect.START_FAILS;
            case POSSIBLE, UNREAD -> copy ? Prospect.COPY_MAY_FAIL : Prospect.START_MAY_FAIL;
        };
    }

    /// Combines the prospects on several targets: a failure is certain only if it is so on all.
    private static Prospect combine(Set<Prospect> all) {
        if (all.size() == 1 || all.stream().allMatch(Prospect::fails)) {
            return Collections.min(all);
        }
        return all.stream().anyMatch(Prospect::mayStay)
                ? Prospect.COPY_MAY_FAIL
                : Prospect.START_MAY_FAIL;
    }
}
