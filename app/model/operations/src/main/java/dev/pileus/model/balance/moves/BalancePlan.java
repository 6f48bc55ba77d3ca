package dev.pileus.model.balance.moves;

import dev.pileus.model.balance.moves.BalanceRequest.Move;
import dev.pileus.model.balance.moves.MoveForecast.Result;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.state.ShutdownLimit.Stopping;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.instances.move.MoveRows;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.instances.mover.MoveBatch;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The moves of a [BalanceRequest] that are left to do. The first failure ends the run.
record BalancePlan(
        List<CheckedMove> moves,
        List<Remark> obstacles,
        List<Remark> cautions,
        Optional<WorkClaim> claim)
        implements StepPlan {
    private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(15);

    static BalancePlan of(List<Move> wanted, PlanFacts facts) {
        var image = ReplicaReadiness.inform(facts);
        var forecast = new MoveForecast(image, new MoveTerms(image), facts.remote());
        var earlier = new ArrayList<Move>();
        var moves = new ArrayList<CheckedMove>();
        var obstacles = new LinkedHashSet<>(unread(image));
        var cautions = new LinkedHashSet<Remark>();
        var seen = new HashSet<InstanceKey>();
        for (var move : wanted) {
            if (!seen.add(move.instance())) {
                obstacles.add(Remark.danger("balance.obstacle.twice", move.instance().title()));
            } else if (image.instance(move.instance())
                    .filter(one -> one.location().equals(move.to()))
                    .isEmpty()) {
                var result = forecast.check(earlier, move);
                obstacles.addAll(result.obstacles());
                cautions.addAll(result.cautions());
                var awaited = forecast.awaited(earlier, move);
                result.steps()
                        .forEach(step ->
                                moves.add(
                                        new CheckedMove(
                                                move,
                                                step,
                                                result.runs(),
                                                result.interrupts(),
                                                awaited)));
                earlier.add(move);
            }
        }
        return new BalancePlan(
                List.copyOf(moves),
                List.copyOf(obstacles),
                List.copyOf(cautions),
                Optional.of(claim(earlier, image)).filter(_ -> !earlier.isEmpty()));
    }

    private static WorkClaim claim(List<Move> moves, ClusterImage image) {
        var keys = moves.stream().map(Move::instance).toList();
        return WorkClaim.of(WorkClaim.Kind.MOVE)
                .withPeers(
                        moves.stream().flatMap(move -> Stream.of(move.from(), move.to())).toList())
                .withInstances(keys, ApartRules.services(image, keys));
    }

    private static List<Remark> unread(ClusterImage image) {
        return Stream.of(Part.MEMBERS, Part.INSTANCES, Part.POOLS, Part.NETWORKS, Part.PROJECTS)
                .flatMap(part -> Doubt.about(image, part).stream())
                .map(DoubtTexts::obstacle)
                .toList();
    }

    /// An ordinary move that first waits for the result of the previous one, and then is checked
    /// against a fresh reading of the cluster.
    ///
    /// @param awaited the earlier moves of replicas that must be ready before this one stops
    record CheckedMove(
            Move move, Step planned, boolean runs, boolean interrupts, List<Move> awaited)
            implements Task, Expecting, Stopping {

        @Override
        public List<Effect> effects(ClusterImage image) {
            return planned.task().effects(image);
        }

        @Override
        public Optional<ShutdownLimit> shutdown() {
            return Stopping.of(planned.task());
        }

        @Override
        public List<Postcondition> postconditions() {
            return Expecting.of(planned.task());
        }

        @Override
        public void run(StepContext context) {
            var server = context.server();
            awaited.forEach(one -> MoveBatch.awaitReady(context, one.instance()));
            if (!context.readBack().confirm().isAsPlanned()) {
                throw new FailedException(Phrase.of("balance.obstacle.earlier"));
            }
            try {
                var now =
                        FreshImage.read(
                                server,
                                EnumSet.allOf(Part.class),
                                MEMBER_TIMEOUT,
                                InstantSource.system());
                var need = new ReplicaReadiness(Set.of(move.instance()));
                var facts = PlanFacts.of(now, "").with(need, Optional.of(need.ask(server, now)));
                objection(ReplicaReadiness.inform(facts))
                        .ifPresent(why -> {
                            throw new FailedException(why.sentences());
                        });
            } catch (InterruptedException cancelled) {
                Thread.currentThread().interrupt();
                throw new FailedException(Phrase.of("plan.stopped"));
            }
            if (context.isStopped()) {
                throw new FailedException(Phrase.of("plan.stopped"));
            }
            planned.task().run(context);
        }

        /// Returns why the move must not run now, or would do more than the plan has said.
        Optional<Remark> objection(ClusterImage now) {
            Result result = new MoveForecast(now, new MoveTerms(now), "").check(List.of(), move);
            var all = new ArrayList<>(unread(now));
            all.addAll(Planner.refusals(move.touches(now), now));
            all.addAll(result.obstacles());
            if (result.runs() != runs) {
                all.add(Remark.danger("balance.obstacle.changed", move.instance().title()));
            }
            if (result.interrupts() && !interrupts) {
                all.add(Remark.danger("balance.obstacle.onlyReplica", move.instance().title()));
            }
            return all.stream().findFirst();
        }

        PlanSheet.Row row(Messages messages) {
            return step().row(messages)
                    .showing(
                            "",
                            messages.text(MoveRows.downFor(planned)),
                            messages.text(move.reason().text()));
        }

        Step step() {
            return new Step(
                    planned.subject(), planned.action(), planned.effect(), planned.command(), this);
        }
    }

    @Override
    public String key() {
        return "balance.plan.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(moves.size());
    }

    @Override
    public List<Step> steps() {
        return moves.stream().map(CheckedMove::step).toList();
    }

    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        return moves.stream().map(checked -> checked.row(messages)).toList();
    }

    /// Keeps the action, which names the source too, and gives the reason in place of the method.
    @Override
    public List<String> heads() {
        return List.of("plan.instance", "plan.action", "plan.goesTo", "plan.meanwhile", "plan.why");
    }

    @Override
    public boolean usesMover() {
        return true;
    }

    @Override
    public boolean isEmpty() {
        return moves.isEmpty() && obstacles.isEmpty();
    }

    @Override
    public boolean isNoticed() {
        return true;
    }
}
