package dev.pileus.model.forecast.placement;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.api.Project;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.OperationKind;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Destination.Misfit;
import dev.pileus.model.forecast.Destination.Obstruction;
import dev.pileus.model.forecast.ProcessorArchitectures;
import dev.pileus.model.forecast.ServerRules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Predicts automatic placement: servers choose the eligible member with the fewest instances, and
/// break ties by the lowest internal id. Each prediction counts towards later ones; not
/// thread-safe.
public final class PlacementForecast {
    /// The largest number of candidates for which the sort that Incus uses is stable.
    static final int STABLE_SORT = 12;

    private final List<MemberImage> others;
    private final LeavingMembers leaving;
    private final Fit fit;
    private final boolean sorts;
    private final Function<String, List<String>> projectGroups;

    /// How many instances the server handles at once.
    private final int atOnce;

    private final Map<String, Integer> loads = new HashMap<>();
    private final PacedArrivals paced;

    /// The target members of the instances placed so far, newest first.
    private final Deque<String> arrivals = new ArrayDeque<>();

    /// Maps an instance count to the members that were tied for least loaded with that count, as
    /// first seen in the simulation. The server may break the tie in any order, so each of them may
    /// receive any instance placed at that count.
    private final Map<Integer, List<String>> rivals = new HashMap<>();

    public PlacementForecast(ClusterImage image, String source, ServerRules rules) {
        this(
                image,
                image.members().stream().filter(member -> !member.name().equals(source)).toList(),
                new Fit(rules),
                rules,
                project -> rules.honoursProjectGroups() ? allowedGroups(image, project) : List.of(),
                rules.atOnce(image.processorsOf(source)));
    }

    /// Creates a forecast for new instances, which every server places in the requested cluster
    /// group.
    static PlacementForecast ofCreation(
            ClusterImage image, List<MemberImage> candidates, ServerRules rules) {
        return new PlacementForecast(
                image, candidates, new Fit(true, true), rules, _ -> List.of(), 1);
    }

    /// Returns the cluster groups to which a project is restricted; empty if it may use every
    /// member.
    static List<String> allowedGroups(ClusterImage image, String project) {
        var config = image.definitions().project(project).map(Project::config).orElse(Map.of());
        var groups = config.getOrDefault("restricted.cluster.groups", "").strip();
        return groups.isEmpty() || !Flags.isOn(config.getOrDefault("restricted", ""))
                ? List.of()
                : List.of(groups.split(" *, *", -1));
    }

    static boolean isAllowed(MemberImage member, List<String> groups) {
        return groups.isEmpty() || member.member().groups().stream().anyMatch(groups::contains);
    }

    private PlacementForecast(
            ClusterImage image,
            List<MemberImage> others,
            Fit fit,
            ServerRules rules,
            Function<String, List<String>> projectGroups,
            int atOnce) {
        this.projectGroups = projectGroups;
        this.atOnce = atOnce;
        this.fit = fit;
        this.sorts = rules.sortsCandidates();
        this.others = others;
        leaving = LeavingMembers.in(image);
        image.instances().forEach(instance -> loads.merge(instance.location(), 1, Integer::sum));
        image.operations().stream()
                .filter(PlacementForecast::creates)
                .forEach(operation -> loads.merge(operation.location(), 1, Integer::sum));
        var initial = Map.copyOf(loads);
        paced = new PacedArrivals(member -> initial.getOrDefault(member, 0));
    }

    /// Returns whether the operation is creating an instance. Servers count it even if the
    /// instance's database record exists already.
    public static boolean creates(Operation operation) {
        return OperationKind.CREATING.isRunning(operation);
    }

    /// The members that can take an instance, and why the others cannot; both in the server's
    /// order.
    public record Eligibility(List<ClusterMember> fitting, List<Misfit> misfits) {
        public List<String> names() {
            return fitting.stream().map(ClusterMember::serverName).toList();
        }
    }

    public Eligibility eligibility(Instance instance) {
        var misfits = new ArrayList<Destination.Misfit>();
        var fitting = new ArrayList<ClusterMember>();
        var allowed = projectGroups.apply(instance.project());
        for (var member : others) {
            fit.misfit(member.member(), instance)
                    .or(() ->
                            isAllowed(member, allowed)
                                    ? Optional.empty()
                                    : Optional.of(
                                            new Misfit(
                                                    member.name(),
                                                    Obstruction.OUTSIDE_GROUP,
                                                    String.join(", ", allowed))))
                    .or(() ->
                            Optional.of(member.name())
                                    .filter(leaving::includes)
                                    .map(name -> new Misfit(name, Obstruction.IN_MAINTENANCE, "")))
                    .ifPresentOrElse(misfits::add, () -> fitting.add(member.member()));
        }
        return new Eligibility(fitting, misfits);
    }

    /// Predicts the least loaded eligible member other than the given one, without counting the
    /// instance towards later predictions.
    Destination lightestBut(String member, Instance instance) {
        var members = eligibility(instance);
        var fitting = members.names().stream().filter(name -> !name.equals(member)).toList();
        if (fitting.isEmpty()) {
            return new Destination.NoMemberFits(members.misfits());
        }
        var equals = lightest(fitting, 0);
        return equals.size() == 1 || !sorts || members.fitting().size() <= STABLE_SORT
                ? new Destination.MovesTo(equals.getFirst())
                : new Destination.OneOf(equals);
    }

    /// Predicts an instance's target member, and counts the instance there for later predictions.
    public Destination place(Instance instance) {
        return place(eligibility(instance));
    }

    /// Predicts the target of an evacuated instance within the rule of its placement group.
    public Destination place(Instance instance, PlacementGroupFilter groups) {
        var group = groups.group(instance);
        if (group.isEmpty()) {
            return place(instance);
        }
        if (groups.isUnpredictable(instance)) {
            return new Destination.NotPredictable(Destination.Cause.PLACEMENT_GROUP);
        }
        var members = eligibility(instance);
        var allowed = Set.copyOf(groups.allowed(instance, members.names()));
        var misfits = new ArrayList<>(members.misfits());
        members.names().stream()
                .filter(name -> !allowed.contains(name))
                .forEach(name ->
                        misfits.add(
                                new Misfit(
                                        name, Obstruction.PLACEMENT_GROUP, group.get().setting())));
        var destination =
                place(
                        new Eligibility(
                                members.fitting().stream()
                                        .filter(one -> allowed.contains(one.serverName()))
                                        .toList(),
                                misfits));
        destination.targets().stream().limit(1).forEach(target -> groups.count(instance, target));
        return destination;
    }

    /// Counts an instance that the plan itself moves to an eligible member.
    public void placeOn(String target, Instance instance, PlacementGroupFilter groups) {
        groups.count(instance, target);
        var only =
                others.stream().filter(one -> one.name().equals(target)).map(MemberImage::member);
        place(new Eligibility(only.toList(), List.of()));
    }

    private Destination place(Eligibility members) {
        var fitting = members.names();
        if (fitting.isEmpty()) {
            return new Destination.NoMemberFits(members.misfits());
        }
        boolean stable = !sorts || fitting.size() <= STABLE_SORT;
        var destination =
                atOnce > 1 ? inParallel(fitting) : stable ? byPace(fitting) : byLoad(fitting);
        var likeliest = destination.targets().getFirst();
        if (atOnce <= 1 && !stable) {
            // Counts it for a later instance that has fewer candidates.
            paced.next(destination.targets(), likeliest);
        }
        loads.merge(likeliest, 1, Integer::sum);
        arrivals.addFirst(likeliest);
        return destination;
    }

    /// Predicts the target allowing for the speed of this and all earlier migrations.
    private Destination byPace(List<String> fitting) {
        var possible = paced.next(fitting, lightest(fitting, 1).getFirst());
        return possible.size() == 1
                ? new Destination.MovesTo(possible.getFirst())
                : new Destination.OneOf(possible);
    }

    /// Predicts the target when migrations run in parallel: they may or may not be counted yet, so
    /// any member that is nearly the least loaded may be chosen.
    private Destination inParallel(List<String> fitting) {
        var likeliest = lightest(fitting, 0).getFirst();
        var possible =
                Stream.concat(
                                Stream.of(likeliest),
                                fitting.stream()
                                        .filter(name -> load(name) <= load(likeliest) + atOnce))
                        .distinct()
                        .toList();
        return possible.size() == 1
                ? new Destination.MovesTo(likeliest)
                : new Destination.OneOf(possible);
    }

    private Destination byLoad(List<String> fitting) {
        var equals = lightest(fitting, 0);
        return uncertain(fitting, equals, load(equals.getFirst()));
    }

    /// Returns how many just migrated instances the server may count twice in the members' loads,
    /// once as an instance and once as a recent create operation. The likeliest number, one, comes
    /// first: only the last migration has just ended when the next target is chosen.
    static IntStream possibleDoubleCounts(int arrivals) {
        int most = Math.min(arrivals, PacedArrivals.LINGERING);
        int likeliest = Math.min(most, 1);
        return IntStream.concat(
                IntStream.of(likeliest),
                IntStream.rangeClosed(0, most).filter(pace -> pace != likeliest));
    }

    /// Returns the members with the fewest instances, in the server's order. Counts the `lingering`
    /// most recently migrated instances twice, as the server does while it still counts their
    /// create operations.
    private List<String> lightest(List<String> fitting, int lingering) {
        var newest = arrivals.stream().limit(lingering).toList();
        ToIntFunction<String> weight = name -> load(name) + Collections.frequency(newest, name);
        int least = fitting.stream().mapToInt(weight).min().orElseThrow();
        return fitting.stream().filter(name -> weight.applyAsInt(name) == least).toList();
    }

    private Destination uncertain(List<String> fitting, List<String> equals, int load) {
        var possible = new ArrayList<>(rivals.computeIfAbsent(load, none -> equals));
        possible.retainAll(new HashSet<>(fitting));
        return possible.size() > 1
                ? new Destination.OneOf(possible)
                : new Destination.MovesTo(equals.getFirst());
    }

    private int load(String member) {
        return loads.getOrDefault(member, 0);
    }

    /// Checks whether a member is an eligible target for an instance.
    record Fit(boolean honoursGroup, boolean reachesGroupOnly) {
        Fit(ServerRules rules) {
            this(rules.honoursGroup(), rules.reachesGroupOnly());
        }

        Optional<Misfit> misfit(ClusterMember member, Instance instance) {
            var group = honoursGroup ? instance.volatileKey(Instance.CLUSTER_GROUP) : "";
            return obstruction(member, instance, group)
                    .map(found -> misfit(member, found, instance, group));
        }

        private static Misfit misfit(
                ClusterMember member, Obstruction found, Instance instance, String group) {
            var detail =
                    switch (found) {
                        case OUTSIDE_GROUP, PLACEMENT_GROUP -> group;
                        case ARCHITECTURE -> instance.architecture();
                        case OFFLINE, IN_MAINTENANCE, UPGRADING, MANUAL_ONLY, GROUP_ONLY -> "";
                    };
            return new Misfit(member.serverName(), found, detail);
        }

        private Optional<Obstruction> obstruction(
                ClusterMember member, Instance instance, String group) {
            if (member.condition() == MemberStatus.OFFLINE) {
                return Optional.of(Obstruction.OFFLINE);
            }
            if (member.condition().inMaintenance()) {
                return Optional.of(Obstruction.IN_MAINTENANCE);
            }
            if (UpgradeWait.isWaiting(member)) {
                return Optional.of(Obstruction.UPGRADING);
            }
            if (member.scheduler().equals("manual")) {
                return Optional.of(Obstruction.MANUAL_ONLY);
            }
            boolean placedByItsGroup = member.groups().contains(group);
            if (!group.isEmpty() && !placedByItsGroup) {
                return Optional.of(Obstruction.OUTSIDE_GROUP);
            }
            if (member.scheduler().equals("group") && !(placedByItsGroup && reachesGroupOnly)) {
                return Optional.of(Obstruction.GROUP_ONLY);
            }
            return ProcessorArchitectures.runs(member.architecture(), instance.architecture())
                    ? Optional.empty()
                    : Optional.of(Obstruction.ARCHITECTURE);
        }
    }
}
