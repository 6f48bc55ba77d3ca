package dev.pileus.model.instances.move;

import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.ReplicaStops;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.instances.apart.ApartBreaks;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Moves instances to another member: by live migration where possible, otherwise stopped for the
/// duration of the move. Can be undone.
///
/// @param targets the target member; several when an undo returns instances to their sources
/// @param hindrances the reasons why the move cannot run; empty if it can
/// @param undone the moves that this one undoes; empty if it is not an undo
/// @param cautions the warnings, such as that the placement scriptlet refuses a move
public record InstanceMove(
        List<Move> moves,
        List<String> targets,
        List<Hindrance> hindrances,
        StockCommands commands,
        List<Move> undone,
        List<Remark> cautions)
        implements StepPlan {
    public InstanceMove {
        moves = List.copyOf(moves);
        targets = List.copyOf(targets);
        hindrances = List.copyOf(hindrances);
        undone = List.copyOf(undone);
        cautions = List.copyOf(cautions);
    }

    /// Creates a move without cautions.
    public InstanceMove(
            List<Move> moves,
            List<String> targets,
            List<Hindrance> hindrances,
            StockCommands commands,
            List<Move> undone) {
        this(moves, targets, hindrances, commands, undone, List.of());
    }

    enum Manner {
        /// The instance is stopped and stays stopped.
        STOPPED,
        LIVE,
        /// The instance is stopped, moved and started again.
        RESTARTS,
        /// The instance is moved off an unreachable member by changing only its database record,
        /// and stays stopped.
        RESCUED,
        /// The instance is moved off an unreachable member by changing only its database record,
        /// and is started because it ran before.
        RESCUED_AND_STARTED;

        boolean isRescue() {
            return this == RESCUED || this == RESCUED_AND_STARTED;
        }

        private Phrase text() {
            return Phrase.of("members.move.manner." + InstanceTexts.word(this));
        }
    }

    /// The move of one instance from its current member to the target.
    ///
    /// @param disk the instance's disk usage in bytes; 0 if the server does not report it
    /// @param planned the move that it is part of; empty for a rescue
    record Move(
            InstanceKey instance,
            String from,
            String target,
            Manner manner,
            long disk,
            Optional<PlannedMove> planned,
            MoveRisks warned) {
        /// The assumed transfer rate, that of a 1 Gbit/s network.
        private static final long BYTES_PER_SECOND = 100_000_000;

        private static final Duration RESTART = Duration.ofSeconds(10);

        Move with(MoveRisks risks) {
            return new Move(instance, from, target, manner, disk, planned, risks);
        }

        /// Returns the downtime if the whole disk is copied after the stop.
        Duration estimate() {
            return RESTART.plusSeconds(disk / BYTES_PER_SECOND);
        }

        /// Describes the downtime, with an estimated duration if the instance restarts and its disk
        /// usage is known.
        Phrase pause() {
            if (manner == Manner.RESTARTS
                    && planned.filter(PlannedMove::copiesWhileStopped).isEmpty()) {
                return Phrase.of("members.move.manner.briefly");
            }
            return manner == Manner.RESTARTS && disk > 0
                    ? Phrase.of("members.move.pause", estimate(), new Phrase.Bytes(disk))
                    : manner.text();
        }
    }

    /// A reason why a move cannot run: the suffix of a message key, and the member or instance
    /// concerned.
    public record Hindrance(String kind, String subject) {
        static final String EPHEMERAL = "ephemeral";
        static final String REFUSED = "refused.";

        /// Returns whether the move is prevented by the instance itself (it is ephemeral, or has
        /// stored backups) rather than by a member, so that no other target would help.
        public boolean isOfInstance() {
            return kind.equals(EPHEMERAL) || kind.equals(REFUSED + Hazard.BACKUPS);
        }

        public Phrase text() {
            return Phrase.of("members.move." + kind, subject);
        }
    }

    public static InstanceMove of(
            ClusterImage image,
            List<InstanceKey> instances,
            String target,
            StockCommands commands) {
        return withoutCautions(image, instances, target, commands).cautioned(image);
    }

    private InstanceMove cautioned(ClusterImage image) {
        var all = new ArrayList<>(ScriptedMoves.cautions(image, moves));
        var risks = new ArrayList<StartRisk>();
        if (hindrances.isEmpty()) {
            risks.addAll(MoveStarts.risks(image, moves));
            var refusals = MoveHindrances.among(risks);
            if (!refusals.isEmpty()) {
                return new InstanceMove(moves, targets, refusals, commands, undone);
            }
            risks.forEach(risk -> all.add(risk.remark()));
            var places =
                    moves.stream()
                            .collect(
                                    Collectors.toMap(
                                            Move::instance, Move::target, (first, _) -> first));
            all.addAll(ApartBreaks.ofMoves(image, places));
            var restarting = moves.stream().filter(move -> move.manner() == Manner.RESTARTS);
            var outages =
                    ReplicaStops.risks(
                            image, restarting.map(Move::instance).collect(Collectors.toSet()));
            outages.forEach(risk -> all.add(risk.remark()));
            risks.addAll(outages);
        }
        var ties = TiedMoves.cautions(image, undone.isEmpty() ? moves : List.of());
        ties.tied().ifPresent(all::add);
        ties.doubtful().ifPresent(all::add);
        var warned = new MoveRisks(List.copyOf(risks), ties.tied());
        var assessed = moves.stream().map(move -> move.with(warned)).toList();
        return new InstanceMove(assessed, targets, hindrances, commands, undone, all);
    }

    private static InstanceMove withoutCautions(
            ClusterImage image,
            List<InstanceKey> instances,
            String target,
            StockCommands commands) {
        var moves = new MoveManners(image).to(target, instances);
        return of(image, moves, List.of(target), commands, List.of());
    }

    /// Returns the members that these instances can move to, without computing a full plan for each
    /// member.
    public static List<MemberImage> candidates(
            ClusterImage image, List<InstanceKey> instances, StockCommands commands) {
        // Checks whether a member is a possible move target with a sample of the instances only.
        // The sample takes one instance from each of two source members, so that at least one is
        // not on the tested member already.
        var free = new HashMap<String, InstanceKey>();
        var hindered = new HashMap<String, InstanceKey>();
        for (var move : withoutCautions(image, instances, "", commands).moves()) {
            var alone = of(image, List.of(move), List.of(), commands, List.of());
            (alone.isPossible() ? free : hindered).putIfAbsent(move.from(), move.instance());
        }
        var sample =
                Stream.of(free, hindered).flatMap(each -> each.values().stream().limit(2)).toList();
        return image.members().stream()
                .filter(member ->
                        withoutCautions(image, sample, member.name(), commands).isPossible())
                .toList();
    }

    /// Plans the undo, which returns each instance to its source member.
    private static InstanceMove back(
            ClusterImage image, List<Move> undone, StockCommands commands) {
        var moves = new MoveManners(image).back(undone);
        var targets =
                moves.isEmpty()
                        ? undone.stream().map(Move::from)
                        : moves.stream().map(Move::target);
        return of(image, moves, targets.distinct().toList(), commands, undone)
                .cautioned(ReplicaReadiness.inform(PlanFacts.of(image, "")));
    }

    private static InstanceMove of(
            ClusterImage image,
            List<Move> moves,
            List<String> targets,
            StockCommands commands,
            List<Move> undone) {
        var hindrances = MoveHindrances.of(image, moves, targets);
        return new InstanceMove(moves, targets, hindrances, commands, undone);
    }

    boolean isPossible() {
        return !moves.isEmpty() && hindrances.isEmpty();
    }

    /// Returns the short description shown while an instance is dragged over the target.
    public Phrase summary() {
        if (moves.isEmpty()) {
            return Phrase.of("members.move.summary", destination());
        }
        if (hindrances.isEmpty() && !cautions.isEmpty()) {
            var first = cautions.getFirst();
            var risks = moves.getFirst().warned().among(List.of(first)).risks();
            return (risks.isEmpty() ? first : RiskEffects.remark(risks.getFirst())).headline();
        }
        return hindrances.isEmpty()
                ? new Phrase.Joined(
                        " · ",
                        List.of(
                                Phrase.of("members.move.summary", destination()),
                                moves.getFirst().pause()))
                : hindrances.getFirst().text();
    }

    private String destination() {
        return String.join(", ", targets);
    }

    /// Returns whether the move needs confirmation: if it restarts or rescues instances, has
    /// warnings, cannot run or undoes only a part. Right after a move, the cached cluster state may
    /// still show an instance on its source, or stopped; the dialog updates with the next refresh.
    @Override
    public boolean isNoticed() {
        return !hindrances.isEmpty()
                || !cautions.isEmpty()
                || isDestructive()
                || moves.size() < undone.size()
                || Stream.concat(moves.stream(), undone.stream())
                        .anyMatch(move -> move.manner() == Manner.RESTARTS);
    }

    @Override
    public String key() {
        return "members.move.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                moves.size() == 1 ? moves.getFirst().instance().title() : "",
                moves.size(),
                destination());
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        return hindrances.stream().map(one -> new Remark(Tone.DANGER, one.text())).toList();
    }

    /// Returns whether a move is a rescue. The effects say the same, but each move searches all
    /// risks for its own, which takes seconds for thousands of replicas.
    @Override
    public boolean isDestructive() {
        return moves.stream().anyMatch(move -> move.manner().isRescue());
    }

    /// Asks the user to confirm that the unreachable source members are powered off: a member that
    /// is only cut off still writes to the shared disks.
    @Override
    public Optional<Phrase> acknowledgement() {
        var sources =
                moves.stream()
                        .filter(move -> move.manner().isRescue())
                        .map(Move::from)
                        .distinct()
                        .toList();
        return sources.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Phrase.of(
                                "members.move.rescue.acknowledgement",
                                String.join(", ", sources),
                                sources.size()));
    }

    @Override
    public Optional<FollowUp> followUp() {
        return undone.isEmpty() && !isDestructive()
                ? Optional.of(new FollowUp(FollowUp.UNDO, image -> back(image, moves, commands)))
                : Optional.empty();
    }

    /// Offers the undo after a partial failure too; it skips the instances that did not move.
    @Override
    public Optional<FollowUp> followUp(Set<Step> done) {
        return done.isEmpty() ? Optional.empty() : followUp();
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome = StepPlan.super.run(context, progress);
        return ForcedRetry.offer(context.forcedStops(), this::remainder)
                .map(outcome::withFollowUp)
                .orElse(outcome);
    }

    private InstanceMove remainder(ClusterImage image) {
        var instances = moves.stream().map(Move::instance).toList();
        return undone.isEmpty()
                ? of(image, instances, targets.getFirst(), commands)
                : back(image, undone, commands);
    }

    @Override
    public List<Step> steps() {
        return groups().stream().map(this::step).toList();
    }

    /// Returns the moves by step: instances that share a local volume move in one.
    private Collection<List<Move>> groups() {
        return moves.stream()
                .collect(
                        Collectors.groupingBy(
                                move ->
                                        move.planned()
                                                .map(PlannedMove::instances)
                                                .orElse(List.of(move.instance())),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values();
    }

    private Step step(List<Move> group) {
        var first = group.getFirst();
        return new Step(
                group.stream()
                        .map(move -> move.instance().title())
                        .collect(Collectors.joining(", ")),
                Phrase.of("members.move.step", first.from(), first.target()),
                MoveRows.longestDown(group).pause(),
                command(first),
                new InstanceMoveTask(group, cautions));
    }

    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        return steps().stream().map(step -> MoveRows.of(step, messages)).toList();
    }

    @Override
    public List<String> heads() {
        return List.of("plan.instance", "", "plan.goesTo", "plan.meanwhile", "move.how");
    }

    @Override
    public boolean usesMover() {
        return moves.stream().anyMatch(move -> move.planned().isPresent());
    }

    private String command(Move move) {
        var carry = commands.move(move.instance(), move.target());
        var start = commands.of("start", move.instance().name(), move.instance().project());
        return move.planned()
                .map(planned -> String.join("\n", planned.commands(commands)))
                .orElse(move.manner() == Manner.RESCUED_AND_STARTED ? carry + "\n" + start : carry);
    }
}
