package dev.pileus.model.request;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.definitions.BridgeOverlaps;
import dev.pileus.model.instances.move.RsyncLosses;
import dev.pileus.model.join.check.ClusterChecks;
import dev.pileus.model.members.RemovalPlan;
import dev.pileus.model.networks.BlockedPorts;
import dev.pileus.model.networks.ListenerKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.edits.EditDisruptions;
import dev.pileus.model.resources.edits.SharedEdit;
import dev.pileus.model.settings.access.ClientRevocation;
import dev.pileus.model.settings.access.TrustedClient;
import dev.pileus.model.settings.certificates.CertificateChange;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// The effects of the released plans for members, definitions and trust.
public final class ClusterEffects {
    private ClusterEffects() {}

    /// Returns the effects of a removal, without those of its evacuation.
    public static List<Effect> of(RemovalPlan plan, ClusterImage image) {
        var removal = plan.removal();
        var member = Affected.Type.MEMBER.named(removal.member());
        var effects =
                new ArrayList<>(MicroCloud.ofRemoval(image, removal.member(), removal.answers()));
        if (removal.answers()) {
            effects.add(remains(member).because(Phrase.of("members.effect.storage")));
            for (var move : plan.volumes()) {
                move.target()
                        .flatMap(_ -> RsyncLosses.ofVolume(image, move.pool(), move.volume()))
                        .ifPresent(effects::add);
            }
            return effects;
        }
        boolean leftOut = OwnWork.of(image).isLeftOut(removal.member());
        var advice = Phrase.of(leftOut ? "repair.effect.save" : "members.effect.start");
        var rescue = Phrase.of("members.effect.rescue");
        if (ClusterChecks.offersReplacement(image, removal.member())) {
            advice = Phrase.of("members.effect.replace", advice);
            rescue = Phrase.of("members.effect.replace", rescue);
        }
        var rescuable = removal.rescuable().stream().map(Affected::of).toList();
        var lost = new ArrayList<>(plan.destroys(image).stream().map(Affected::of).toList());
        plan.images().forEach(name -> lost.add(Affected.Type.IMAGE.named(name)));
        // The dangers of a forced removal are the lists of these losses.
        var grounds =
                plan.cautions().stream().filter(remark -> remark.tone() == Tone.DANGER).toList();
        for (var subject : lost) {
            var reason = rescuable.contains(subject) ? rescue : advice;
            effects.add(
                    Effect.of(Kind.DATA_LOST, subject, "effect.lost")
                            .because(reason)
                            .withGrounds(grounds));
        }
        if (lost.isEmpty() || !plan.volumesKnown()) {
            effects.add(remains(member).because(advice).withGrounds(grounds));
        }
        return effects;
    }

    /// Returns the effects of deleting resources, which servers allow only for unused ones.
    public static List<Effect> ofDeletion(Set<? extends Subject> subjects, ClusterImage image) {
        var effects = new ArrayList<Effect>();
        for (var subject : subjects.stream().sorted(Comparator.comparing(Subject::name)).toList()) {
            var name = subject.name();
            effects.add(
                    switch (subject) {
                        case Entity.Image _ -> Effect.deleted(Affected.Type.IMAGE.named(name));
                        case Entity.StoragePool _ -> remains(Affected.Type.POOL.named(name));
                        default ->
                                Effect.of(
                                        Kind.NOTE,
                                        Affected.Type.DEFINITION.named(name),
                                        "effect.deleted");
                    });
            if (ResourceKinds.of(subject).orElse(null) instanceof ListenerKind<?, ?> kind) {
                effects.addAll(kind.closedPorts(subject, List.of(), image));
            }
        }
        return effects;
    }

    public static List<Effect> of(SharedEdit plan, ClusterImage image) {
        var changes = plan.write().changes();
        if (plan.write().kind() instanceof ListenerKind<?, ?> kind) {
            return kind.closedPorts(
                    plan.subject(), kind.routesAfter(plan.subject(), changes, image), image);
        }
        var effects = new ArrayList<>(BlockedPorts.by(plan, image));
        effects.addAll(new EditDisruptions(plan.users()).effects(image));
        if (plan.subject() instanceof Entity.Network network) {
            effects.addAll(BridgeOverlaps.ofEdit(network, changes, image));
        }
        return effects;
    }

    /// A client that trusts the issuer of the new certificate keeps its access.
    public static List<Effect> of(CertificateChange plan, ClusterImage image) {
        return TrustedClient.in(image).stream()
                .filter(client -> !client.own())
                .map(client -> cutOff(client.name()).certainIf(false).because(plan.text("effect")))
                .toList();
    }

    /// The plan's amber cautions name the ways in which a client can keep its access.
    public static List<Effect> of(ClientRevocation plan) {
        boolean certain =
                plan.cautions().stream().noneMatch(remark -> remark.tone() == Tone.CAUTION);
        return List.of(cutOff(plan.name()).certainIf(certain));
    }

    private static Effect cutOff(String client) {
        return Effect.of(Kind.DOWN, Affected.Type.CLIENT.named(client), "effect.cutOff");
    }

    private static Effect remains(Affected place) {
        return Effect.of(Kind.DATA_LOST, place, "effect.remains").certainIf(false);
    }
}
