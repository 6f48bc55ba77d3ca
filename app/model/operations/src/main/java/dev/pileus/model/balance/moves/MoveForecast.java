package dev.pileus.model.balance.moves;

import dev.pileus.api.Instance;
import dev.pileus.model.balance.moves.BalanceRequest.Move;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.MeasuredUsage;
import dev.pileus.model.cluster.state.MeasuredUsage.Sample;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.placement.EligibleMembers;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.apart.ApartBreaks;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.instances.move.MoveRisks;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Plans a single move in the state that earlier moves leave. Not thread-safe.
public final class MoveForecast {
    private final ClusterImage image;
    private final MoveTerms terms;
    private final StockCommands commands;
    private final ApartRules rules;
    private final Map<String, List<Instance>> residents;

    /// The plan of one move.
    ///
    /// @param steps one, or none if the move is out of the question
    /// @param interrupts whether it restarts a replica while no other is ready
    record Result(
            List<StepPlan.Step> steps,
            List<Remark> obstacles,
            List<Remark> cautions,
            boolean runs,
            boolean interrupts) {}

    public MoveForecast(ClusterImage image, MoveTerms terms, String remote) {
        // Fixes the estimates, which otherwise depend on an instance's neighbours.
        var samples = new HashMap<InstanceKey, Sample>();
        for (var one : image.instances()) {
            var old = MeasuredUsage.of(image, one);
            samples.put(
                    InstanceKey.of(one), new Sample(old.at(), terms.needed(one), old.rootDisk()));
        }
        this.image = image.withObservation(new MeasuredUsage(samples));
        this.terms = terms;
        commands = new StockCommands(image.server().product(), remote);
        rules = ApartRules.of(image);
        residents = image.instancesByMember();
    }

    /// Returns why a move must not follow the earlier ones; empty if it may.
    public List<Remark> obstacles(List<Move> earlier, Move move) {
        // Other members matter only to the cautions.
        var members = Stream.of(move.from(), move.to()).flatMap(one -> image.member(one).stream());
        return check(earlier, move, members.toList()).obstacles();
    }

    public ClusterImage after(List<Move> moves) {
        return after(moves, image.members(), image.instances().stream());
    }

    /// Treats the warnings of an ordinary move as obstacles, since Balance has other choices.
    Result check(List<Move> earlier, Move move) {
        return check(earlier, move, image.members());
    }

    private Result check(List<Move> earlier, Move move, List<MemberImage> members) {
        var instance =
                image.instance(move.instance())
                        .filter(one -> one.location().equals(move.from()))
                        .orElse(null);
        if (instance == null || (move.live() && terms.restarts(instance))) {
            return refused("balance.obstacle.changed", move);
        }
        if (terms.isPinned(instance)) {
            return refused("balance.obstacle.pinned", move);
        }
        var before = before(earlier, move, instance, members);
        boolean grouped = PlacementGroups.Name.of(instance).isPresent();
        var targets = grouped ? new EligibleMembers(before).of(instance) : terms.targets(instance);
        if (!terms.isUsable(move.to()) || !targets.contains(move.to())) {
            return refused("balance.obstacle.target", move);
        }
        Function<Instance, String> where =
                one -> before.instance(InstanceKey.of(one)).orElse(one).location();
        if (rules.cost(instance, move.to(), where)
                        .compareTo(rules.cost(instance, move.from(), where))
                > 0) {
            return refused("balance.obstacle.apart", move);
        }
        var plan = InstanceMove.of(before, List.of(move.instance()), move.to(), commands);
        var obstacles = new ArrayList<>(plan.obstacles());
        var cautions = new ArrayList<Remark>();
        var risks =
                plan.steps().stream()
                        .flatMap(step -> ((MoveRisks.Source) step.task()).warned().risks().stream())
                        .toList();
        // The rules have been compared already.
        var accepted =
                new ArrayList<>(ApartBreaks.ofMoves(before, Map.of(move.instance(), move.to())));
        risks.stream()
                .filter(MoveForecast::isUnavoidable)
                .forEach(risk -> accepted.add(risk.remark()));
        plan.cautions()
                .forEach(caution ->
                        (accepted.contains(caution) ? cautions : obstacles).add(caution));
        if (obstacles.isEmpty() && fillsPool(earlier, move)) {
            return refused("balance.obstacle.pool", move);
        }
        boolean interrupts =
                risks.stream()
                        .map(StartRisk::hazard)
                        .anyMatch(
                                Set.of(Hazard.REPLICAS_OUTAGE, Hazard.REPLICAS_UNPROVEN)::contains);
        return new Result(plan.steps(), obstacles, cautions, instance.isUp(), interrupts);
    }

    /// Returns the earlier moves that restart a replica of an instance that restarts too.
    List<Move> awaited(List<Move> earlier, Move move) {
        var restarting =
                image.instance(move.instance()).filter(terms::restarts).stream()
                        .flatMap(one -> rules.siblings(one).stream())
                        .filter(terms::restarts)
                        .map(InstanceKey::of)
                        .toList();
        return earlier.stream().filter(one -> restarting.contains(one.instance())).toList();
    }

    private static Result refused(String key, Move move) {
        var why = Remark.danger(key, move.instance().title(), move.from(), move.to());
        return new Result(List.of(), List.of(why), List.of(), false, false);
    }

    /// Returns whether no other target would do better: any move parts the neighbours on a member's
    /// own bridge or restarts a replica.
    private static boolean isUnavoidable(StartRisk risk) {
        return risk.hazard() == Hazard.NEIGHBOURS
                || risk.cause().stage() == StartRisk.Stage.REPLICAS;
    }

    /// Returns whether the disks of all moves to a target may exceed its pool. Counts no space as
    /// freed, since servers seldom report the size of a disk.
    private boolean fillsPool(List<Move> earlier, Move move) {
        var arrivals =
                Stream.concat(
                                earlier.stream().filter(one -> one.to().equals(move.to())),
                                Stream.of(move))
                        .toList();
        if (arrivals.size() == 1) {
            return false;
        }
        var sources = arrivals.stream().map(Move::from).distinct().flatMap(this::on);
        var copies = StartForecast.ofMoves(image.withInstances(sources.toList()));
        return arrivals.stream()
                .flatMap(one -> image.instance(one.instance()).stream())
                .map(one -> copies.add(one, List.of(move.to()), ArrivalMode.STOPPED))
                .toList()
                .getLast()
                .mayStay();
    }

    /// Returns the state before a move. Unless a scriptlet or a volume may concern any instance, it
    /// holds only the replicas and the instances of both members, so that a check stays cheap.
    private ClusterImage before(
            List<Move> earlier, Move move, Instance instance, List<MemberImage> members) {
        if (ScriptletSetup.saved(image).isSet()
                || instance.expandedDevices().values().stream()
                        .anyMatch(one -> one.containsKey("source"))) {
            return after(earlier);
        }
        var ends = List.of(move.from(), move.to());
        var arrived =
                earlier.stream()
                        .filter(one -> ends.contains(one.to()))
                        .flatMap(one -> image.instance(one.instance()).stream());
        var near = new LinkedHashMap<InstanceKey, Instance>();
        Stream.of(ends.stream().flatMap(this::on), arrived, rules.siblings(instance).stream())
                .flatMap(each -> each)
                .forEach(one -> near.put(InstanceKey.of(one), one));
        return after(
                earlier.stream().filter(one -> near.containsKey(one.instance())).toList(),
                members,
                near.values().stream());
    }

    private Stream<Instance> on(String member) {
        return residents.getOrDefault(member, List.of()).stream();
    }

    private ClusterImage after(
            List<Move> moves, List<MemberImage> members, Stream<Instance> instances) {
        var moved = new HashMap<InstanceKey, Instance>();
        var growth = new HashMap<String, Long>();
        for (var move : moves) {
            image.instance(move.instance())
                    .ifPresent(one -> {
                        moved.put(move.instance(), relocated(one, move.to()));
                        growth.merge(move.from(), -terms.bytes(one), Long::sum);
                        growth.merge(move.to(), terms.bytes(one), Long::sum);
                    });
        }
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                members.stream()
                        .map(one -> MemberMemory.grown(one, growth.getOrDefault(one.name(), 0L)))
                        .toList(),
                image.groups(),
                instances.map(one -> moved.getOrDefault(InstanceKey.of(one), one)).toList(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                image.definitions(),
                image.pending(),
                image.observations());
    }

    private static Instance relocated(Instance old, String member) {
        return new Instance(
                old.name(),
                old.project(),
                old.type(),
                old.status(),
                old.statusCode(),
                member,
                old.architecture(),
                old.description(),
                old.ephemeral(),
                old.stateful(),
                old.profiles(),
                old.config(),
                old.devices(),
                old.expandedConfig(),
                old.expandedDevices(),
                old.createdAt(),
                old.lastUsedAt(),
                old.state(),
                old.snapshots());
    }
}
