package dev.pileus.starlark;

import dev.pileus.starlark.eval.ModuleRun;
import dev.pileus.starlark.library.Universe;
import dev.pileus.starlark.source.SourcePosition;
import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.syntax.Bindings;
import dev.pileus.starlark.syntax.NameResolver;
import dev.pileus.starlark.syntax.StatementParser;
import dev.pileus.starlark.syntax.Stmt;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A parsed and checked Starlark program. Immutable; several threads may run it at once.
///
/// ```java
/// var program = Program.compile("def double(x): return 2 * x", Set.of());
/// var budget = new RunBudget(RunLimits.DEFAULT);
/// var function = (FunctionValue) program.run(Map.of(), budget).get("double");
/// var arguments = new CallArguments(function.position(), List.of(IntValue.of(21)), List.of());
/// var result = budget.run(() -> function.call(arguments));
/// ```
public final class Program {
    /// The maximum length of a program's source in `char`s, which bounds the time and memory of
    /// compiling.
    private static final int LONGEST_SOURCE = 256 * 1024;

    private final List<Stmt> statements;
    private final Bindings bindings;

    private Program(List<Stmt> statements, Bindings bindings) {
        this.statements = statements;
        this.bindings = bindings;
    }

    /// Parses a program and resolves its names.
    ///
    /// @param predeclared the names that the host provides beside the language's own
    /// @throws StarlarkException of kind `SYNTAX`, with the position of the first error
    public static Program compile(String source, Set<String> predeclared) {
        if (source.length() > LONGEST_SOURCE) {
            throw StarlarkException.syntax(
                    new SourcePosition(1, 1),
                    "program has more than " + LONGEST_SOURCE + " characters");
        }
        var names = new HashSet<>(predeclared);
        names.addAll(Universe.VALUES.keySet());
        var statements = StatementParser.parse(source);
        return new Program(statements, NameResolver.resolve(statements, names));
    }

    /// Runs the program's top-level statements, and returns fresh, frozen global variables. Use
    /// them on one thread at a time, and call their functions inside [RunBudget#run].
    ///
    /// @param predeclared the host's values; reading a name that is missing here fails the run
    /// @throws StarlarkException if the program fails or exceeds the budget, or if the thread is
    ///   interrupted, in which case it stays so
    public Map<String, Value> run(Map<String, Value> predeclared, RunBudget budget) {
        return budget.run(() -> ModuleRun.execute(statements, bindings, predeclared));
    }
}
