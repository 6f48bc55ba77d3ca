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
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a repair gives up and interrupts, from the last known state of the cluster.
final class RepairEffects {
    /// The most members whose recorded instances are named.
    private static final int MOST_RECORDED = 4;

    private static final Phrase ADVICE =
            Phrase.of("repair.effect.save", Phrase.of("members.effect.copy"));

    private RepairEffects() {}

    static List<Effect> ofRecovery(Diagnosis diagnosis, SurvivingMembers survivors) {
        var commands = survivors.recovered().commands();
        var effects = new ArrayList<>(ofStop(commands, survivors.names()));
        var lost = diagnosis.othersWithCopy(false);
        var image = diagnosis.image();
        var known = lost.stream().flatMap(member -> storedOn(member, image).stream()).toList();
        effects.addAll(known);
        effects.addAll(unknownOn(lost, image, known.stream().anyMatch(RepairEffects::advises)));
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
        var reason = grounds.stream().map(Remark::headline).findFirst().orElse(Phrase.verbatim(""));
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
        return effects;
    }

    private static boolean advises(Effect effect) {
        return effect.cause().reason().equals(ADVICE);
    }

    /// Returns the members whose contents are not known, with one reason so that they share a line.
    ///
    /// @param advised whether another line says how to keep the data
    private static List<Effect> unknownOn(List<String> lost, ClusterImage image, boolean advised) {
        boolean read =
                !image.isRestricted()
                        && image.isCurrent(Part.INSTANCES)
                        && image.isCurrent(Part.POOLS);
        var members = lost.stream().filter(name -> !read || image.member(name).isEmpty()).toList();
        var recorded = members.stream().flatMap(member -> recordedOn(member, image).stream());
        var sentences = new ArrayList<>(recorded.limit(MOST_RECORDED).toList());
        if (!advised) {
            sentences.add(ADVICE);
        }
        var reason = sentences.isEmpty() ? ADVICE : new Phrase.Joined(" ", sentences);
        return members.stream()
                .map(Affected.Type.MEMBER::named)
                .map(member -> atRisk(member, "repair.effect.unknown").because(reason))
                .toList();
    }

    /// Names the recorded instances, which prove nothing about what the member holds now.
    private static Optional<Phrase> recordedOn(String member, ClusterImage image) {
        var recorded =
                OutageFacts.of(image).recorded().getOrDefault(member, List.of()).stream()
                        .filter(key -> image.instance(key).isEmpty())
                        .map(InstanceKey::title)
                        .sorted()
                        .toList();
        return recorded.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Phrase.of(
                                "repair.effect.recorded",
                                member,
                                Phrase.firstOf(recorded, 8, ", ")));
    }

    private static Effect givenUp(Affected subject) {
        return atRisk(subject, "repair.effect.givenUp");
    }

    /// The loss is not certain: the repair erases nothing, and a replacement can keep the disks.
    private static Effect atRisk(Affected subject, String statement) {
        return Effect.of(Kind.DATA_LOST, subject, statement).certainIf(false).because(ADVICE);
    }
}
