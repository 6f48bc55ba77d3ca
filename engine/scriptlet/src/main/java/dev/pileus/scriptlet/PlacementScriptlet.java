package dev.pileus.scriptlet;

import dev.pileus.api.ClusterMember;
import dev.pileus.starlark.Program;
import dev.pileus.starlark.eval.FunctionValue;
import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.value.CallArguments;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.RunLimits;
import dev.pileus.starlark.value.ValuePrinter;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A compiled value of `instances.placement.scriptlet`. Immutable; each run gets fresh globals.
///
/// Runs are bounded in steps, memory and depth, and end when their thread is interrupted.
/// [ScriptletThreads] adds a time limit.
public final class PlacementScriptlet {
    private static final String FUNCTION = "instance_placement";
    private static final List<String> PARAMETERS = List.of("candidate_members", "request");

    private final Program program;

    /// The member that a scriptlet chose.
    ///
    /// @param position the call of `set_target` that counted
    public record Choice(String member, SourcePosition position) {}

    /// A message of `log_info`, `log_warn` or `log_error`.
    public record LogLine(Level level, String text, SourcePosition position) {
        /// The severity of a log message, given by the `log_*` function that the scriptlet called.
        public enum Level {
            INFO,
            WARN,
            ERROR
        }
    }

    private PlacementScriptlet(Program program) {
        this.program = program;
    }

    /// Compiles a scriptlet without running any of it.
    ///
    /// @throws ScriptletException for a syntax error or an undefined name
    public static PlacementScriptlet compile(String source) {
        return compile(source, Set.of());
    }

    /// Compiles a scriptlet with the named built-in functions left undefined, to simulate a server
    /// that lacks them.
    public static PlacementScriptlet compile(String source, Set<String> missingFunctions) {
        var names = new HashSet<>(PlacementBuiltins.NAMES);
        names.removeAll(missingFunctions);
        try {
            return new PlacementScriptlet(Program.compile(source, names));
        } catch (StarlarkException e) {
            throw ScriptletException.of(FUNCTION + ":" + e.position().orElseThrow() + ": ", e);
        }
    }

    /// Checks the scriptlet as Incus does when `instances.placement.scriptlet` is set: runs its
    /// top-level code without the cluster's built-in functions, and checks that it defines
    /// `instance_placement` with the required parameters.
    ///
    /// @throws ScriptletException if Incus would refuse the value
    public void validate() {
        validate(RunLimits.DEFAULT.steps());
    }

    /// Checks that Incus would accept the scriptlet, like [#validate()], but limits its top-level
    /// code to `steps` execution steps.
    public void validate(long steps) {
        var limits = new RunLimits(steps, RunLimits.DEFAULT.bytes(), RunLimits.DEFAULT.depth());
        var global = phase("", () -> program.run(Map.of(), new RunBudget(limits))).get(FUNCTION);
        if (global == null) {
            throw invalid(
                    "the function \""
                            + FUNCTION
                            + "\" is required but has not been found in the scriptlet",
                    null);
        }
        if (!(global instanceof FunctionValue function)) {
            throw invalid(
                    "\"%s\" should define the scriptlet’s required function of the same name (found a value of type %s instead)"
                            .formatted(FUNCTION, global.type()),
                    null);
        }
        // Sorts the parameter names only if their number is right, so that the "defines arguments"
        // error lists them in the same order as in Incus.
        boolean sameLength = function.parameterNames().size() == PARAMETERS.size();
        var found =
                sameLength
                        ? function.parameterNames().stream().sorted().toList()
                        : function.parameterNames();
        if (!found.equals(PARAMETERS)) {
            throw invalid(
                    "the required function \"%s\" defines arguments %s (expected %s)"
                            .formatted(
                                    FUNCTION,
                                    quoted(found),
                                    quoted(sameLength ? PARAMETERS : PARAMETERS.reversed())),
                    function.position());
        }
    }

    /// Runs the scriptlet for one instance.
    ///
    /// @param candidates the members that it may choose, the server's preference first
    /// @param log receives the first thousand messages, also of a run that fails
    /// @return empty if the scriptlet leaves the choice to the server
    /// @throws ScriptletException if it refuses the placement or fails
    public Optional<Choice> run(
            PlacementRequest request,
            List<ClusterMember> candidates,
            ClusterData cluster,
            Consumer<LogLine> log) {
        return run(
                request,
                candidates,
                cluster,
                log,
                new ApiValues(),
                new RunBudget(RunLimits.DEFAULT));
    }

    Optional<Choice> run(
            PlacementRequest request,
            List<ClusterMember> candidates,
            ClusterData cluster,
            Consumer<LogLine> log,
            ValueSource values,
            RunBudget budget) {
        var builtins = new PlacementBuiltins(request, candidates, cluster, log, values);
        var global =
                phase("Failed initializing: ", () -> program.run(builtins.values(), budget))
                        .get(FUNCTION);
        if (!(global instanceof FunctionValue function)) {
            throw invalid("Scriptlet missing " + FUNCTION + " function", null);
        }
        var arguments =
                new CallArguments(
                        function.position(),
                        List.of(),
                        List.of(
                                new CallArguments.Keyword(
                                        "request",
                                        values.of("InstancePlacement", request.toJson())),
                                new CallArguments.Keyword(
                                        "candidate_members",
                                        values.of("[]ClusterMember", candidates))));
        var result =
                phase(
                        "Failed to run: ",
                        () -> budget.run(() -> ValuePrinter.describe(function.call(arguments))));
        if (!result.equals("None")) {
            throw new ScriptletException(
                    ScriptletException.Kind.FAILED,
                    "Failed with unexpected return value: " + result,
                    null);
        }
        return builtins.choice();
    }

    private static <T> T phase(String errorPrefix, Supplier<T> action) {
        try {
            return action.get();
        } catch (StarlarkException e) {
            throw ScriptletException.of(errorPrefix, e);
        }
    }

    private static ScriptletException invalid(String message, @Nullable SourcePosition position) {
        return new ScriptletException(ScriptletException.Kind.INVALID, message, position);
    }

    private static String quoted(List<String> names) {
        return names.stream()
                .map(name -> '"' + name + '"')
                .collect(Collectors.joining(" ", "[", "]"));
    }
}
