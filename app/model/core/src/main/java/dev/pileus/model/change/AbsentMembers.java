package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;

/// Refuses the changes that a server begins on one member, and cannot finish while another is down.
public final class AbsentMembers {
    private static final int NAMED = 4;

    private AbsentMembers() {}

    /// Guards a deletion. Incus and LXD take a network down before they notify the other members.
    public static PlannedChange deletion(
            PlannedChange draft, List<Entity> entities, ClusterImage image) {
        boolean onEveryMember =
                entities.stream()
                        .anyMatch(one ->
                                one instanceof Entity.Network || one instanceof Entity.StoragePool);
        return onEveryMember ? refused(draft, image) : draft;
    }

    /// Guards the creation of a pool or network. Its plan allows for silent members, but not for
    /// those that have only just failed or whose status hides the outage.
    public static PlannedChange creation(PlannedChange draft, ClusterImage image) {
        return image.members().stream().anyMatch(MemberImage::isSilent)
                ? draft
                : refused(draft, image);
    }

    /// Returns why members cannot be edited.
    public static List<Remark> toEdit(ClusterImage image, List<String> members) {
        var silent =
                members.stream()
                        .filter(name ->
                                image.member(name).filter(MemberImage::isSilent).isPresent())
                        .toList();
        return silent.isEmpty() || !image.capabilities().cluster().forwardsMemberEdits()
                ? List.of()
                : List.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of(
                                        "members.absent.edit",
                                        Phrase.firstOf(silent, NAMED, ", "))));
    }

    private static PlannedChange refused(PlannedChange draft, ClusterImage image) {
        var names =
                image.members().stream()
                        .filter(one -> one.reachability().hasFailed())
                        .map(MemberImage::name)
                        .toList();
        if (names.isEmpty()
                || !image.capabilities().cluster().definesOnEachMemberInTurn()
                || !draft.obstacles().isEmpty()) {
            return draft;
        }
        var why =
                new Remark(
                        Tone.DANGER,
                        Phrase.of("members.absent", Phrase.firstOf(names, NAMED, ", ")),
                        Phrase.of("members.absent.detail"));
        return new RefusedPlan(draft, why, false);
    }
}
