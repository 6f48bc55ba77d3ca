package dev.pileus.model.instances.move;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.ScriptletTexts;
import dev.pileus.model.forecast.placement.ScriptletVerdict;
import dev.pileus.model.forecast.placement.SinglePlacement;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;

/// Finds the instance moves that the placement scriptlet would refuse. For a move with a named
/// target, the scriptlet cannot choose another member.
final class ScriptedMoves {
    private ScriptedMoves() {}

    /// Returns at most one caution, which names the refused instances and quotes the scriptlet's
    /// first refusal.
    static List<Remark> cautions(ClusterImage image, List<InstanceMove.Move> moves) {
        var scriptlet = ScriptletSetup.saved(image);
        if (!scriptlet.isSet() || moves.stream().allMatch(move -> move.target().isEmpty())) {
            return List.of();
        }
        var placement = new SinglePlacement(image, scriptlet);
        var refused = new LinkedHashMap<InstanceKey, ScriptletVerdict>();
        for (var move : moves) {
            image.instance(move.instance())
                    .flatMap(instance -> placement.ofMove(instance, move.target()).scriptlet())
                    .filter(ScriptletVerdict::mayFail)
                    .ifPresent(verdict -> refused.put(move.instance(), verdict));
        }
        if (refused.isEmpty()) {
            return List.of();
        }
        boolean certain = refused.values().stream().allMatch(one -> one.doubt().isEmpty());
        return List.of(
                new Remark(
                        certain ? Tone.DANGER : Tone.CAUTION,
                        Phrase.of(
                                certain ? "placement.caution.fails" : "placement.caution.mayFail",
                                InstanceTexts.names(List.copyOf(refused.keySet())),
                                ScriptletTexts.of(refused.firstEntry().getValue().result())),
                        Phrase.of("placement.caution.move")));
    }
}
