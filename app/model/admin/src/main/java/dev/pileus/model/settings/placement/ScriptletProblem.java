package dev.pileus.model.settings.placement;

import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.forecast.placement.ScriptletGuard;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.ScriptletTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.scriptlet.PlacementScriptlet;
import dev.pileus.scriptlet.ScriptletException;
import dev.pileus.starlark.source.SourcePosition;
import java.util.Optional;
import java.util.Set;

/// Why a server would refuse to store a scriptlet.
///
/// @param line 0 if the problem has none
public record ScriptletProblem(int line, Phrase message) {
    /// Checks the syntax, the names, the top level and the function's parameters. An empty source
    /// removes the scriptlet, and has no problem.
    public static Optional<ScriptletProblem> of(Capabilities server, String source) {
        if (source.isEmpty()) {
            return Optional.empty();
        }
        ScriptletGuard.assertAllowed();
        try {
            PlacementScriptlet.compile(
                            source, Set.copyOf(server.placement().missingScriptletFunctions()))
                    .validate(ScriptletSetup.forPlan(source).steps());
            return Optional.empty();
        } catch (ScriptletException refusal) {
            int line = refusal.position().map(SourcePosition::line).orElse(0);
            return Optional.of(new ScriptletProblem(line, message(server, refusal)));
        }
    }

    /// Returns the message, prefixed with its line number.
    public Phrase text() {
        return ScriptletTexts.atLine(line, message);
    }

    private static Phrase message(Capabilities server, ScriptletException refusal) {
        if (refusal.kind() == ScriptletException.Kind.STOPPED) {
            return Phrase.of("placement.problem.endless");
        }
        var words = String.valueOf(refusal.getMessage()).replaceFirst("^\\w+:\\d+:\\d+: ", "");
        return server.placement().missingScriptletFunctions().stream()
                .filter(function -> words.matches("undefined: " + function + "\\b.*"))
                .findFirst()
                .map(function -> Phrase.of("placement.problem.missing", function))
                .orElse(Phrase.verbatim(words));
    }
}
