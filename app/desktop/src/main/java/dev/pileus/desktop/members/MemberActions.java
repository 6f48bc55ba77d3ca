package dev.pileus.desktop.members;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// The actions on members, and the move of instances, for menus, the inspector, the command palette
/// and keyboard shortcuts.
public final class MemberActions {
    private static final Predicate<MemberImage> RESTORABLE =
            member -> member.condition().inMaintenance();
    private static final Predicate<MemberImage> EVACUABLE =
            RESTORABLE.negate().or(member -> member.condition() == MemberStatus.RESTORING);

    private final ShownCluster cluster;
    private final Maintenance maintenance;
    private final MemberChanges changes;
    private final LeftStopped leftStopped;

    public MemberActions(
            ShownCluster cluster,
            Maintenance maintenance,
            MemberChanges changes,
            LeftStopped leftStopped) {
        this.cluster = cluster;
        this.maintenance = maintenance;
        this.changes = changes;
        this.leftStopped = leftStopped;
    }

    /// Registers the member actions, such as evacuate, restore and remove, until `lifetime` ends.
    public void offer(Actions actions, Lifetime lifetime) {
        actions.add(
                Action.of(
                                "member.evacuate",
                                Phrase.of("plan.do.evacuate"),
                                MaterialDesignE.EXIT_RUN,
                                entity -> selected(entity).anyMatch(EVACUABLE),
                                entity -> maintenance.evacuate(named(entity)))
                        .on("E")
                        .unless(entity -> conflict(entity).or(() -> silence(entity, EVACUABLE))),
                lifetime);
        actions.add(
                Action.of(
                                "member.restore",
                                Phrase.of("plan.do.restore"),
                                MaterialDesignR.RESTORE,
                                entity -> selected(entity).anyMatch(RESTORABLE),
                                entity -> maintenance.restore(named(entity)))
                        .on("R")
                        .unless(entity -> conflict(entity).or(() -> silence(entity, RESTORABLE))),
                lifetime);
        actions.add(
                Action.of(
                                "member.edit",
                                Phrase.of("members.do.edit"),
                                MaterialDesignP.PENCIL,
                                entity -> !named(entity).isEmpty(),
                                entity -> changes.edit(named(entity)))
                        .on("F2")
                        .unless(this::conflict),
                lifetime);
        actions.add(
                Action.of(
                                "member.remove",
                                Phrase.of("members.do.remove"),
                                MaterialDesignD.DELETE,
                                members(_ -> true),
                                entity -> changes.remove(entity.name()))
                        .on("Delete")
                        .dangerous(),
                lifetime);
        actions.add(
                Action.of(
                                "member.rescue",
                                Phrase.of("members.do.rescue"),
                                MaterialDesignL.LIFEBUOY,
                                entity -> !rescuable(entity).isEmpty(),
                                entity -> changes.move(rescuable(entity)))
                        .needs(Right.EDIT, member -> selection(rescuable(member))),
                lifetime);
        actions.add(
                Action.of(
                                "instance.move",
                                Phrase.of("members.do.move"),
                                MaterialDesignS.SWAP_HORIZONTAL,
                                entity ->
                                        !instances(entity).isEmpty()
                                                && cluster.image().get().members().size() > 1,
                                entity -> changes.move(instances(entity)))
                        .in(Action.Section.MAIN)
                        .on("M"),
                lifetime);
        actions.add(
                Action.of(
                                "member.startAgain",
                                Phrase.of("plan.do.startAgain"),
                                MaterialDesignP.PLAY,
                                entity -> !stopped(entity).isEmpty(),
                                entity -> changes.startAgain(stopped(entity)))
                        .needs(Right.POWER, member -> selection(stopped(member))),
                lifetime);
    }

    /// Returns why evacuate and restore are disabled: a member that they would change, and which
    /// runs both itself, does not answer.
    private Optional<Phrase> silence(Subject entity, Predicate<MemberImage> changed) {
        // Advises no start while the status proves nothing, as at the end of a repair.
        boolean unproven = Doubt.aboutHeartbeats(cluster.image().get()).isPresent();
        var key = unproven ? "members.listedOffline" : "plan.obstacle.offline";
        return selected(entity)
                .filter(changed.and(MemberImage::isSilent))
                .findFirst()
                .map(member -> Phrase.of(key, member.name()));
    }

    /// Returns the rolling maintenance or the repair that forbids changing a selected member.
    private Optional<Phrase> conflict(Subject entity) {
        var work = OwnWork.of(cluster.image().get());
        return named(entity).stream()
                .flatMap(name -> work.refusal(name).stream())
                .map(Remark::headline)
                .findFirst();
    }

    private static Subject selection(List<InstanceKey> instances) {
        return new Entity.Several(
                instances.stream()
                        .<Entity>map(key -> new Entity.Instance(key.project(), key.name()))
                        .toList());
    }

    private List<InstanceKey> rescuable(Subject entity) {
        return member(entity)
                .filter(MemberImage::isSilent)
                .map(member ->
                        new InstancePrediction(cluster.image().get()).rescuable(member.name()))
                .orElse(List.of());
    }

    private List<InstanceKey> stopped(Subject entity) {
        return entity instanceof Entity.Member(var name) ? leftStopped.on(name) : List.of();
    }

    /// Returns the names of the selected members; empty if the selection holds anything else.
    private List<String> named(Subject entity) {
        return entity.all().stream().allMatch(one -> member(one).isPresent())
                ? entity.all().stream().map(Subject::name).toList()
                : List.of();
    }

    private Stream<MemberImage> selected(Subject entity) {
        return named(entity).stream().flatMap(name -> cluster.image().get().member(name).stream());
    }

    private List<InstanceKey> instances(Subject entity) {
        var keys = cluster.image().get().instancesOf(entity).stream().map(InstanceKey::of).toList();
        return keys.size() == entity.all().size() ? keys : List.of();
    }

    private Predicate<Subject> members(Predicate<MemberImage> wanted) {
        return entity -> member(entity).filter(wanted).isPresent();
    }

    private Optional<MemberImage> member(Subject entity) {
        return entity instanceof Entity.Member(var name)
                ? cluster.image().get().member(name)
                : Optional.empty();
    }
}
