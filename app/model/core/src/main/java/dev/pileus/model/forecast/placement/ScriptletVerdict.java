package dev.pileus.model.forecast.placement;

import dev.pileus.scriptlet.PlacementScriptlet.LogLine;
import java.util.List;
import java.util.Optional;

/// The predicted result of the placement scriptlet for one instance.
///
/// @param result of the likeliest run, or of one that fails if any does
/// @param doubt why the server may get another result; empty if it cannot
/// @param log empty unless [ScriptletSetup#keepsLog]
public record ScriptletVerdict(
        ScriptletResult result, Optional<Uncertainty> doubt, List<LogLine> log) {
    public ScriptletVerdict {
        log = List.copyOf(log);
    }

    /// Returns this verdict marked as uncertain for the given reason, unless it already has a
    /// reason.
    public ScriptletVerdict doubted(Uncertainty why) {
        return new ScriptletVerdict(result, doubt.or(() -> Optional.of(why)), log);
    }

    /// Returns whether the scriptlet fails, or could not be simulated to its end.
    public boolean mayFail() {
        return result instanceof ScriptletResult.Fails || result instanceof ScriptletResult.Unknown;
    }
}
