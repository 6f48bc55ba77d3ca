package dev.pileus.model.forecast.placement;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.placement.Circumstances.Order;
import dev.pileus.model.forecast.placement.PlacementForecast.Eligibility;
import dev.pileus.model.forecast.placement.ScriptletSession.Basis;
import dev.pileus.model.forecast.placement.ScriptletSession.Run;
import dev.pileus.scriptlet.PlacementRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Predicts placement under a scriptlet. Runs it in every state in which the server may find the
/// cluster, and calls a target certain only if all runs agree and no state is left out. Each
/// evacuated instance counts towards later ones. Not thread-safe.
public final class ScriptedPlacement {
    /// The most alternative sequences of moves that are tracked for one evacuation.
    private static final int MOST_COURSES = 12;

    private final ScriptletSession session;
    private final ServerRules rules;
    private final Circumstances start;
    private final int atOnce;

    /// The sequences of moves that the evacuation may have made so far, the likeliest first.
    private List<PredictedMoves> courses = List.of(PredictedMoves.NONE);

    /// Whether the simulation has considered every member that the previously evacuated instances
    /// may have moved to. If not, predictions for later instances may be uncertain.
    private boolean complete = true;

    /// Whether the target of an earlier instance of the evacuation could not be predicted at all.
    private boolean lost;

    /// The simulated scriptlet runs for one instance, one for each cluster state that the server
    /// may see.
    private final class Attempts {
        private final PlacementRequest request;
        private final List<ClusterMember> eligible;
        private final Circumstances likeliest;
        private final Run first;
        private final Map<PredictedMoves, List<Run>> byCourse = new LinkedHashMap<>();
        private final Set<Basis> basis = EnumSet.noneOf(Basis.class);
        private boolean skipped;

        Attempts(PlacementRequest request, List<ClusterMember> eligible) {
            this.request = request;
            this.eligible = eligible;
            var course = courses.getFirst();
            likeliest = start.after(course, possibleDoubleCounts(course).getFirst());
            first = session.run(request, eligible, likeliest);
            add(course, first);
        }

        /// Returns whether the scriptlet's result depends on the request alone, and not on members
        /// or other instances.
        boolean isIndependent() {
            return Collections.disjoint(basis, Set.of(Basis.MEMBERS, Basis.INSTANCES));
        }

        /// Runs the scriptlet again in the less likely states that the server may see: earlier
        /// instances on other targets, just migrated instances still counted twice, and tied
        /// candidates in another order. If the server's candidate order is unstable, any dependence
        /// on it is uncertain anyway; the first two are then varied only if the scriptlet reads
        /// pending instance counts or earlier targets are uncertain.
        void tryOthers() {
            if (hasLooseTies() && basis.contains(Basis.CHANGING_FIGURES)) {
                return;
            }
            if (!hasLooseTies() || basis.contains(Basis.PENDING) || courses.size() > 1) {
                tryPaces();
            }
            var course = likeliest.moves();
            if (hasLooseTies()) {
                run(likeliest.in(Order.TIES_REVERSED)).ifPresent(run -> add(course, run));
            }
            if (atOnce > 1) {
                run(start.after(course.without(atOnce - 1), 0)).ifPresent(run -> add(course, run));
            }
        }

        private void tryPaces() {
            for (var course : courses) {
                var orders = new HashSet<List<String>>();
                for (int pace : possibleDoubleCounts(course)) {
                    var now = start.after(course, pace);
                    boolean fresh = !session.hasStepsToSpare() || orders.add(order(now));
                    if (!now.equals(likeliest) && (fresh || basis.contains(Basis.PENDING))) {
                        run(now).ifPresent(run -> add(course, run));
                    }
                }
            }
        }

        private List<String> order(Circumstances now) {
            return session.ordered(eligible, now).stream().map(ClusterMember::serverName).toList();
        }

        private Optional<Run> run(Circumstances now) {
            var run =
                    Optional.of(now)
                            .filter(_ -> session.hasStepsToSpare())
                            .map(_ -> session.run(request, eligible, now))
                            .filter(ended -> !(ended.result() instanceof ScriptletResult.Unknown));
            skipped |= run.isEmpty();
            return run;
        }

        private void add(PredictedMoves course, Run run) {
            byCourse.computeIfAbsent(course, _ -> new ArrayList<>()).add(run);
            basis.addAll(run.basis());
        }

        private boolean hasLooseTies() {
            return rules.sortsCandidates()
                    && !rules.placesScriptedInTurn()
                    && eligible.size() > PlacementForecast.STABLE_SORT;
        }

        /// Returns why the server's scriptlet run may give a result that none of the simulated runs
        /// gave; empty if it cannot.
        Optional<Uncertainty> doubt() {
            if (first.result() instanceof ScriptletResult.Unknown(var why, _)) {
                return Optional.of(why);
            }
            if (basis.contains(Basis.MUCH_WORK)) {
                return Optional.of(Uncertainty.HEAVY);
            }
            if (basis.contains(Basis.CHANGING_FIGURES)) {
                return Optional.of(Uncertainty.FIGURES);
            }
            if (isIndependent()) {
                return Optional.empty();
            }
            boolean counts = basis.contains(Basis.INSTANCES);
            if (atOnce > 1 && (counts || followsOrder())) {
                return Optional.of(Uncertainty.PARALLEL);
            }
            if (hasLooseTies() && followsOrder()) {
                return Optional.of(Uncertainty.TIES);
            }
            if (!complete && (counts || followsOrder())) {
                return Optional.of(Uncertainty.EARLIER);
            }
            return skipped ? Optional.of(Uncertainty.UNCHECKED) : Optional.empty();
        }

        private boolean followsOrder() {
            return (first.result() instanceof ScriptletResult.LeftToServer && eligible.size() > 1)
                    || outcomes().size() > 1
                    || Stream.of(Order.REVERSED, Order.ROTATED)
                            .flatMap(order -> run(likeliest.in(order)).stream())
                            .anyMatch(run -> !run.target().equals(first.target()));
        }

        /// Returns whether the simulated runs do not even give a likely target, because runs were
        /// skipped or an earlier instance's target is unknown.
        boolean isGuess() {
            return !basis.contains(Basis.CHANGING_FIGURES) && (skipped || lost);
        }

        Stream<Run> runs() {
            return byCourse.values().stream().flatMap(List::stream);
        }

        /// Returns the distinct targets of the simulated runs, the likeliest first; an empty one
        /// for a failure.
        List<Optional<String>> outcomes() {
            return runs().map(Run::target).distinct().toList();
        }
    }

    private ScriptedPlacement(
            ScriptletSession session,
            ServerRules rules,
            String executing,
            boolean evacuating,
            int atOnce) {
        this.session = session;
        this.rules = rules;
        this.atOnce = atOnce;
        var order = rules.sortsCandidates() ? Order.FEWEST_FIRST : Order.LISTED;
        this.start = new Circumstances(executing, evacuating, PredictedMoves.NONE, 0, order);
    }

    /// Creates the predictor for the instances of one member's evacuation.
    ///
    /// @param atOnce how many instances the server may move at the same time
    public static ScriptedPlacement ofEvacuation(
            ScriptletSession session, ServerRules rules, String member, int atOnce) {
        return new ScriptedPlacement(session, rules, member, true, atOnce);
    }

    /// Predicts the placement of one instance that is created or moved on its own.
    ///
    /// @param executing the member that handles the request
    static PlacementPrediction single(
            ScriptletSession session,
            ServerRules rules,
            String executing,
            PlacementRequest request,
            Eligibility members) {
        var placement = new ScriptedPlacement(session, rules, executing, false, 1);
        return prediction(placement.attempt(request, members), members);
    }

    /// Predicts the target of an evacuated instance, and counts it there.
    public PlacementPrediction evacuate(Instance instance, Eligibility members) {
        var attempts =
                attempt(
                        PlacementRequests.of(PlacementRequest.Reason.EVACUATION, instance),
                        members);
        var prediction = prediction(attempts, members);
        var next = new ArrayList<PredictedMoves>();
        for (var course : courses) {
            attempts.byCourse.getOrDefault(course, List.of(attempts.first)).stream()
                    .flatMap(run -> run.target().stream())
                    .distinct()
                    .forEach(target -> next.add(course.then(instance, target)));
        }
        var doubt = prediction.scriptlet().flatMap(ScriptletVerdict::doubt);
        complete &=
                next.size() <= MOST_COURSES && doubt.stream().allMatch(Uncertainty.PACE::equals);
        lost |= prediction.destination() instanceof Destination.NotPredictable;
        if (!next.isEmpty()) {
            courses = List.copyOf(next.subList(0, Math.min(next.size(), MOST_COURSES)));
        }
        return prediction;
    }

    /// Notes that an instance may have moved to an unknown member.
    public void loseTrack() {
        complete = false;
    }

    private Attempts attempt(PlacementRequest request, Eligibility members) {
        var attempts = new Attempts(request, members.fitting());
        if (!attempts.isIndependent()
                && !(attempts.first.result() instanceof ScriptletResult.Unknown)) {
            attempts.tryOthers();
        }
        return attempts;
    }

    /// Returns how many just migrated instances the server may count twice in the members' instance
    /// counts, once as an instance and once as a recent create operation; the likeliest number
    /// first.
    private List<Integer> possibleDoubleCounts(PredictedMoves course) {
        return rules.placesScriptedInTurn()
                ? List.of(0)
                : PlacementForecast.possibleDoubleCounts(course.size()).boxed().toList();
    }

    private static PlacementPrediction prediction(Attempts attempts, Eligibility members) {
        var doubt = attempts.doubt();
        var outcomes = attempts.outcomes();
        var shown =
                attempts.runs()
                        .filter(run -> run.result() instanceof ScriptletResult.Fails)
                        .findFirst()
                        .orElse(attempts.first);
        var verdict = new ScriptletVerdict(shown.result(), doubt, shown.log());
        if (doubt.isPresent() && attempts.isGuess()) {
            return new PlacementPrediction(Destination.unknownScripted(), Optional.of(verdict));
        }
        if (outcomes.size() == 1) {
            return new PlacementPrediction(only(shown, doubt, members), Optional.of(verdict));
        }
        boolean exhaustive = doubt.isEmpty() || outcomes.size() == members.fitting().size();
        return new PlacementPrediction(
                exhaustive && !verdict.mayFail()
                        ? new Destination.OneOf(
                                outcomes.stream().flatMap(Optional::stream).toList())
                        : Destination.unknownScripted(),
                Optional.of(verdict.doubted(Uncertainty.PACE)));
    }

    private static Destination only(Run run, Optional<Uncertainty> doubt, Eligibility members) {
        return switch (run.result()) {
            case ScriptletResult.Unknown _ -> Destination.unknownScripted();
            case ScriptletResult.Fails _ -> new Destination.ScriptletFails();
            case ScriptletResult.Chose _, ScriptletResult.LeftToServer _ ->
                    run.target()
                            .<Destination>map(member ->
                                    doubt.isEmpty()
                                            ? new Destination.MovesTo(member)
                                            : new Destination.Probably(member))
                            .orElseGet(() -> new Destination.NoMemberFits(members.misfits()));
        };
    }
}
