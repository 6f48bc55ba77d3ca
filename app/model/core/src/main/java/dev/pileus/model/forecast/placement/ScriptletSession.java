package dev.pileus.model.forecast.placement;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.scriptlet.DryRuns;
import dev.pileus.scriptlet.PlacementRequest;
import dev.pileus.scriptlet.PlacementScriptlet;
import dev.pileus.scriptlet.PlacementScriptlet.LogLine;
import dev.pileus.scriptlet.ScriptletException;
import dev.pileus.starlark.source.SourcePosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Simulates one placement scriptlet on the cached cluster state, for any number of instances,
/// within one budget of interpreter steps. Asks no server. Not thread-safe.
public final class ScriptletSession {
    /// The interpreter steps charged for starting one run of the scriptlet.
    private static final int STEPS_PER_RUN = 300;

    /// The number of interpreter steps above which a run counts as heavy; a server needs about a
    /// second for them.
    private static final int MANY_STEPS = 10_000_000;

    private static final int MOST_LOG_LINES = 100;

    /// Matches the fields of a member's state and resources that change by themselves, such as load
    /// and used memory.
    private static final Pattern CHANGING =
            Pattern.compile(
                    "ClusterMemberSysInfo\\.(?!total_).*|ResourcesLoad\\..*|ResourcesStoragePool.*"
                            + "|Resources.*\\.(.*used|frequency|current_vfs|available)");

    private final ScriptletSetup setup;
    private final Optional<DryRuns> runs;
    private final ClusterIndex index;

    /// The inputs on which the result of a scriptlet run depends.
    enum Basis {
        /// The scriptlet's choice of a target depends on the candidate members, and therefore
        /// perhaps on their order.
        MEMBERS,
        INSTANCES,
        /// The result depends on the number of instances that are being created.
        PENDING,
        CHANGING_FIGURES,
        MUCH_WORK
    }

    /// The result of one simulated scriptlet run, with its target, its inputs and its log.
    ///
    /// @param target where the server then puts the instance; empty if the run has failed or not
    ///   ended, or there is no member to take
    record Run(
            ScriptletResult result, Optional<String> target, Set<Basis> basis, List<LogLine> log) {
        Run {
            basis = Set.copyOf(basis);
            log = List.copyOf(log);
        }
    }

    public ScriptletSession(ClusterImage image, ScriptletSetup setup) {
        this.setup = setup;
        this.runs = compile(setup);
        this.index = new ClusterIndex(image, this::charge);
    }

    private static Optional<DryRuns> compile(ScriptletSetup setup) {
        try {
            return Optional.of(
                    new DryRuns(PlacementScriptlet.compile(setup.source()), setup.steps()));
        } catch (ScriptletException invalid) {
            return Optional.empty();
        }
    }

    /// Returns whether more than a quarter of the step budget is left, so that less likely cluster
    /// states can be simulated without starving the likeliest ones.
    boolean hasStepsToSpare() {
        return stepsLeft() > setup.steps() / 4;
    }

    /// Returns the candidate members in the order in which the server would pass them to the
    /// scriptlet.
    List<ClusterMember> ordered(List<ClusterMember> eligible, Circumstances now) {
        charge(2L * eligible.size());
        return new ImageClusterData(index, now).ordered(eligible);
    }

    /// Runs the scriptlet for one instance.
    ///
    /// @param eligible in the order of the member list
    Run run(PlacementRequest request, List<ClusterMember> eligible, Circumstances now) {
        ScriptletGuard.assertAllowed();
        long before = stepsLeft();
        if (runs.isEmpty() || before <= 0) {
            var why = runs.isEmpty() ? Uncertainty.UNREADABLE : Uncertainty.TOO_LONG;
            return new Run(
                    new ScriptletResult.Unknown(why, 0), Optional.empty(), Set.of(), List.of());
        }
        charge(STEPS_PER_RUN);
        var data = new ImageClusterData(index, now);
        var candidates = ordered(eligible, now);
        var log = new ArrayList<LogLine>();
        var result = result(runs.get(), request, candidates, data, log);
        var basis = basis(runs.get().fieldsRead(), data, before - stepsLeft());
        if (result instanceof ScriptletResult.LeftToServer) {
            basis.add(Basis.MEMBERS);
        }
        return new Run(result, target(result, request, candidates, data), basis, log);
    }

    private ScriptletResult result(
            DryRuns dry,
            PlacementRequest request,
            List<ClusterMember> candidates,
            ImageClusterData data,
            List<LogLine> log) {
        try {
            return dry.run(request, candidates, data, line -> keep(line, log))
                    .<ScriptletResult>map(choice ->
                            new ScriptletResult.Chose(choice.member(), choice.position().line()))
                    .orElseGet(ScriptletResult.LeftToServer::new);
        } catch (ClusterIndex.UnreadException unread) {
            return new ScriptletResult.Unknown(unread.why(), 0);
        } catch (ScriptletException failure) {
            int line = failure.position().map(SourcePosition::line).orElse(0);
            return failure.kind() == ScriptletException.Kind.STOPPED
                    ? new ScriptletResult.Unknown(Uncertainty.TOO_LONG, line)
                    : new ScriptletResult.Fails(String.valueOf(failure.getMessage()), line);
        }
    }

    private void keep(LogLine line, List<LogLine> log) {
        if (setup.keepsLog() && log.size() < MOST_LOG_LINES) {
            log.add(line);
        }
    }

    /// Returns the member that the scriptlet chose or, if it chose none, the candidate with the
    /// fewest instances. For a move, that fallback excludes the instance's own member, which runs
    /// the scriptlet.
    private static Optional<String> target(
            ScriptletResult result,
            PlacementRequest request,
            List<ClusterMember> candidates,
            ImageClusterData data) {
        boolean moves = request.reason() == PlacementRequest.Reason.RELOCATION;
        return switch (result) {
            case ScriptletResult.Chose(var member, _) -> Optional.of(member);
            case ScriptletResult.LeftToServer() ->
                    candidates.stream()
                            .map(ClusterMember::serverName)
                            .filter(name -> !(moves && name.equals(data.executingMember())))
                            .min(Comparator.comparingInt(data::weight));
            case ScriptletResult.Fails _, ScriptletResult.Unknown _ -> Optional.empty();
        };
    }

    private static Set<Basis> basis(Set<String> fields, ImageClusterData data, long steps) {
        var basis = EnumSet.noneOf(Basis.class);
        if (fields.stream().anyMatch(field -> field.startsWith("ClusterMember."))) {
            basis.add(Basis.MEMBERS);
        }
        if (fields.stream().anyMatch(CHANGING.asMatchPredicate())) {
            basis.add(Basis.CHANGING_FIGURES);
        }
        if (data.askedForInstances()) {
            basis.add(Basis.INSTANCES);
        }
        if (data.askedForPending()) {
            basis.add(Basis.PENDING);
        }
        if (data.askedMuch() || steps > MANY_STEPS) {
            basis.add(Basis.MUCH_WORK);
        }
        return basis;
    }

    private long stepsLeft() {
        return runs.map(DryRuns::stepsLeft).orElse(0L);
    }

    private void charge(long steps) {
        runs.ifPresent(dry -> dry.charge(steps));
    }
}
