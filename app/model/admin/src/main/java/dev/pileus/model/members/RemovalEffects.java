package dev.pileus.model.members;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;

/// The effects of a removal, without those of its evacuation.
record RemovalEffects(RemovalPlan plan, ClusterImage image) {

    List<Effect> all() {
        var removal = plan.forecast();
        var effects =
                new ArrayList<>(MicroCloud.ofRemoval(image, removal.member(), removal.answers()));
        if (removal.answers()) {
            effects.add(deletedPools());
            for (var move : removal.data().volumes()) {
                move.target()
                        .flatMap(_ -> RsyncLosses.ofVolume(image, move.pool(), move.volume()))
                        .ifPresent(effects::add);
            }
        }
        effects.addAll(losses());
        return effects;
    }

    /// Returns a possible loss only if it is not known what the member stores.
    private Effect deletedPools() {
        var removal = plan.forecast();
        var data = removal.data();
        boolean known =
                image.member(removal.member()).isPresent()
                        && Doubt.aboutInstances(image, List.of()).isEmpty()
                        && data.volumesKnown()
                        && data.images().isEmpty();
        if (!known) {
            return Effect.remains(member()).because(Phrase.of("members.effect.storage"));
        }
        boolean empty = image.instancesOn(removal.member()).isEmpty() && data.volumes().isEmpty();
        return Effect.of(
                Kind.NOTE, member(), empty ? "members.effect.empty" : "members.effect.emptied");
    }

    /// Returns what a removal by force loses; empty for a member that answers.
    List<Effect> losses() {
        var removal = plan.forecast();
        if (removal.answers()) {
            return List.of();
        }
        boolean leftOut = OwnWork.of(image).isLeftOut(removal.member());
        var advice = advice(leftOut ? "members.effect.copy" : "members.effect.start");
        var rescue = advice("members.effect.rescue");
        var rescuable = removal.rescuable().stream().map(Affected::of).toList();
        var losses = new ArrayList<Effect>();
        for (var data : lostData()) {
            var subject = Affected.of(data);
            var reason = rescuable.contains(subject) ? rescue : advice;
            losses.add(lost(subject).because(reason).destroying(List.of(data)));
        }
        for (var name : removal.data().images()) {
            losses.add(lost(Affected.Type.IMAGE.named(name)).because(advice));
        }
        if (losses.isEmpty() || !removal.data().volumesKnown()) {
            losses.add(Effect.remains(member()).because(advice));
        }
        var grounds = grounds();
        losses.replaceAll(loss -> loss.withGrounds(grounds));
        return losses;
    }

    private List<DataIdentity> lostData() {
        var data = new ArrayList<>(DataIdentity.of(plan.forecast().lost(), image));
        for (var move : plan.forecast().data().volumes()) {
            data.add(DataIdentity.of(move.pool(), move.volume()));
        }
        return data;
    }

    /// Returns the warnings that list the losses.
    private List<Remark> grounds() {
        var removal = plan.forecast();
        var grounds = new ArrayList<>(plan.ceph().cautions());
        grounds.removeIf(remark -> remark.tone() != Tone.DANGER);
        var rescuable = removal.rescuable();
        if (!rescuable.isEmpty()) {
            grounds.add(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of(
                                    "members.forget.rescuable",
                                    InstanceTexts.names(rescuable),
                                    rescuable.size()),
                            Phrase.of("members.forget.rescuable.detail", removal.member())));
        }
        grounds.add(new Remark(Tone.DANGER, plan.text("lost"), plan.text("lost.detail")));
        var volumes = removal.data().volumes().stream().map(VolumeMove::title).toList();
        RemovalRemarks.name(Tone.DANGER, "members.forget.volumes", volumes).ifPresent(grounds::add);
        plan.onlyCopies().ifPresent(grounds::add);
        return grounds;
    }

    private Phrase advice(String key) {
        return Replacements.isOffered(image, plan.forecast().member())
                ? Phrase.of("members.effect.replace", Phrase.of(key))
                : Phrase.of(key);
    }

    private Affected member() {
        return Affected.Type.MEMBER.named(plan.forecast().member());
    }

    private static Effect lost(Affected subject) {
        return Effect.of(Kind.DATA_LOST, subject, "effect.lost");
    }
}
