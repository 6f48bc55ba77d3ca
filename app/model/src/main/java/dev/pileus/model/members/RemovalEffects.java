package dev.pileus.model.members;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.join.check.ClusterChecks;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;

/// The effects of removing a member.
final class RemovalEffects {
    private RemovalEffects() {}

    /// Returns the effects of a removal, without those of its evacuation.
    static List<Effect> of(RemovalPlan plan, ClusterImage image) {
        var removal = plan.forecast();
        var member = Affected.Type.MEMBER.named(removal.member());
        var effects =
                new ArrayList<>(MicroCloud.ofRemoval(image, removal.member(), removal.answers()));
        if (removal.answers()) {
            effects.add(Effect.remains(member).because(Phrase.of("members.effect.storage")));
            for (var move : removal.data().volumes()) {
                move.target()
                        .flatMap(_ -> RsyncLosses.ofVolume(image, move.pool(), move.volume()))
                        .ifPresent(effects::add);
            }
            return effects;
        }
        boolean leftOut = OwnWork.of(image).isLeftOut(removal.member());
        var advice = Phrase.of(leftOut ? "repair.effect.save" : "members.effect.start");
        var rescue = Phrase.of("members.effect.rescue");
        if (Replacements.isOffered(image, removal.member())) {
            advice = Phrase.of("members.effect.replace", advice);
            rescue = Phrase.of("members.effect.replace", rescue);
        }
        var rescuable = removal.rescuable().stream().map(Affected::of).toList();
        var lost = new ArrayList<>(plan.destroys(image).stream().map(Affected::of).toList());
        removal.data().images().forEach(name -> lost.add(Affected.Type.IMAGE.named(name)));
        // The dangers of a forced removal are the lists of these losses.
        var grounds =
                plan.ownCautions().stream().filter(remark -> remark.tone() == Tone.DANGER).toList();
        for (var subject : lost) {
            var reason = rescuable.contains(subject) ? rescue : advice;
            effects.add(
                    Effect.of(Kind.DATA_LOST, subject, "effect.lost")
                            .because(reason)
                            .withGrounds(grounds));
        }
        if (lost.isEmpty() || !removal.data().volumesKnown()) {
            effects.add(Effect.remains(member).because(advice).withGrounds(grounds));
        }
        return effects;
    }
}
