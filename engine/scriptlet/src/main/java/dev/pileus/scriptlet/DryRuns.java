package dev.pileus.scriptlet;

import dev.pileus.api.ClusterMember;
import dev.pileus.scriptlet.PlacementScriptlet.Choice;
import dev.pileus.scriptlet.PlacementScriptlet.LogLine;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.RunLimits;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Runs a placement scriptlet repeatedly on in-memory records to forecast its choices, and reports
/// which fields it has read. All runs share one allowance of interpreter steps. Not thread-safe.
public final class DryRuns {
    private final PlacementScriptlet scriptlet;
    private final Set<String> reads = new HashSet<>();
    private final LazyValues values = new LazyValues(reads::add);
    private long stepsLeft;

    public DryRuns(PlacementScriptlet scriptlet, long steps) {
        this.scriptlet = scriptlet;
        this.stepsLeft = steps;
    }

    /// Runs the scriptlet for one instance, as [PlacementScriptlet#run] does, and deducts its
    /// interpreter steps from the step allowance that all runs share.
    ///
    /// @throws ScriptletException of the kind `STOPPED` also if that allowance is used up
    public Optional<Choice> run(
            PlacementRequest request,
            List<ClusterMember> candidates,
            ClusterData cluster,
            Consumer<LogLine> log) {
        reads.clear();
        charge(candidates.size());
        var most = RunLimits.DEFAULT;
        var steps = Math.clamp(stepsLeft, 1, most.steps());
        var budget = new RunBudget(new RunLimits(steps, most.bytes(), most.depth()));
        try {
            return scriptlet.run(request, candidates, cluster, log, values, budget);
        } finally {
            charge(budget.steps());
        }
    }

    /// Returns the fields that the last run has read, each as in `ResourcesMemory.used`.
    public Set<String> fieldsRead() {
        return Set.copyOf(reads);
    }

    /// Deducts steps from the shared allowance, for work that the caller does to prepare the runs.
    public void charge(long steps) {
        stepsLeft -= steps;
    }

    /// Returns the interpreter steps left in the shared allowance; 0 or less when it is used up.
    public long stepsLeft() {
        return stepsLeft;
    }
}
