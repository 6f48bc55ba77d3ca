package dev.pileus.model.instances.move;

import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// What a plan of single moves has warned of.
///
/// @param tied the caution that devices stay behind, proxies among them
public record MoveRisks(List<StartRisk> risks, Optional<Remark> tied) {
    public static final MoveRisks NONE = new MoveRisks(List.of(), Optional.empty());

    /// The task of a move.
    public interface Source {
        MoveRisks warned();
    }

    /// Returns those that a plan shows; a program can build one with other cautions.
    public MoveRisks among(List<Remark> cautions) {
        var shown = risks.stream().filter(risk -> cautions.contains(risk.remark())).toList();
        return new MoveRisks(shown, tied.filter(cautions::contains));
    }
}
