package dev.pileus.model.repair.database;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.cluster.ties.LocalVolume;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;

/// What a repair gives up and interrupts, from the last known state of the cluster.
final class RepairEffects {
    private RepairEffects() {}

    static List<Effect> ofRecovery(Diagnosis diagnosis, SurvivingMembers survivors) {
        var commands = survivors.recovered().commands();
        var effects = new ArrayList<>(ofStop(commands, survivors.names()));
        diagnosis
                .othersWithCopy(false)
                .forEach(member -> effects.addAll(storedOn(member, diagnosis.image())));
        effects.add(
                Effect.of(Kind.DATA_LOST, Affected.DATABASE, "repair.effect.latest")
                        .certainIf(false));
        effects.addAll(
                MicroCloud.ofRepair(
                        diagnosis.image(), commands.product(), "microcloud.repair.quorum"));
        return effects;
    }

    /// Returns the effects of stopping and starting the members' daemons.
    static List<Effect> ofStop(AdminCommands commands, List<String> members) {
        var grounds =
                RepairSteps.instancesStop(commands, Phrase.verbatim(String.join(", ", members)));
        var reason =
                commands.stopsInstances()
                        ? Phrase.of("repair.effect.instances")
                        : Phrase.verbatim("");
        return members.stream()
                .map(Affected.Type.MEMBER::named)
                .map(member -> Effect.of(Kind.RESTARTS, member, "repair.effect.daemon"))
                .map(effect -> effect.because(reason).withGrounds(grounds))
                .toList();
    }

    private static List<Effect> storedOn(String member, ClusterImage image) {
        var effects = new ArrayList<Effect>();
        var shared = RootDisks.shared(image);
        for (var instance : image.instancesOn(member)) {
            var subject = Affected.of(InstanceKey.of(instance));
            effects.add(
                    shared.test(instance)
                            ? Effect.stopped(subject).because(Phrase.of("members.effect.rescue"))
                            : givenUp(subject));
        }
        for (var pool : image.definitions().pools()) {
            for (var volume : LocalVolume.in(pool)) {
                if (volume.member().equals(member)
                        && !image.capabilities().storage().isShared(pool)) {
                    var name = pool.name() + "/" + volume.name() + " · " + member;
                    effects.add(
                            givenUp(
                                    Affected.Type.VOLUME.named(
                                            new InstanceKey(volume.project(), name).title())));
                }
            }
        }
        if (image.member(member).isEmpty()
                || image.isRestricted()
                || !image.isCurrent(Part.INSTANCES)
                || !image.isCurrent(Part.POOLS)) {
            effects.add(unknownOn(member, image));
        }
        return effects;
    }

    /// Names the recorded instances, which prove nothing about what the member holds now.
    private static Effect unknownOn(String member, ClusterImage image) {
        var effect = atRisk(Affected.Type.MEMBER.named(member), "repair.effect.unknown");
        var recorded =
                OutageFacts.of(image).recorded().getOrDefault(member, List.of()).stream()
                        .filter(key -> image.instance(key).isEmpty())
                        .map(InstanceKey::title)
                        .sorted()
                        .toList();
        return recorded.isEmpty()
                ? effect
                : effect.because(
                        Phrase.of(
                                "repair.effect.recorded",
                                member,
                                Phrase.firstOf(recorded, 8, ", "),
                                Phrase.of("repair.effect.save")));
    }

    private static Effect givenUp(Affected subject) {
        return atRisk(subject, "repair.effect.givenUp");
    }

    /// The loss is not certain: the repair erases nothing, and a replacement can keep the disks.
    private static Effect atRisk(Affected subject, String statement) {
        return Effect.of(Kind.DATA_LOST, subject, statement)
                .certainIf(false)
                .because(Phrase.of("repair.effect.save"));
    }
}
