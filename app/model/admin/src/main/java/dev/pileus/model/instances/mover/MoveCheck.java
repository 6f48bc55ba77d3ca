package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.archives.IdMap;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.VolumeSteps;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.MoveMethod.LinksAndAcls;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import tools.jackson.databind.JsonNode;

/// Finds what hinders a move, by requests that change nothing. Methods block.
///
/// @param mark that of the move, which need not have been written
/// @param instances those of the move
record MoveCheck(
        StepContext context, MoveMark mark, Capabilities capabilities, List<Instance> instances) {

    /// Returns whether [#ahead] has anything to look at.
    static boolean mayRefuse(PlannedMove move) {
        return !move.volumes().isEmpty() || move.parts().stream().anyMatch(MoveCheck::mayRefuse);
    }

    private static boolean mayRefuse(PlannedMove.Part part) {
        return part.links() != LinksAndAcls.KEPT && !part.told();
    }

    /// Fails if the move is certain to be refused, and adds the known sizes of its volumes. Reads
    /// no export, so the move itself may find more.
    void ahead(PlannedMove move, NeededRoom room) {
        for (var planned : move.volumes()) {
            var volume = planned.volume();
            requireMovable(volume);
            size(volume).ifPresent(bytes -> room.add(move.to(), volume.pool(), bytes));
            if (planned.links() == LinksAndAcls.REFUSED
                    && searchInGuest(volume).filter(DiskSurvey::special).isPresent()) {
                throw refusal(volume);
            }
        }
        for (var instance : instances) {
            var part = move.part(InstanceKey.of(instance)).orElseThrow();
            if (mayRefuse(part)) {
                var hindrance = unarchivable(part);
                if (hindrance.isPresent()
                        && searchWithoutExport(part, instance)
                                .filter(DiskSurvey::special)
                                .isPresent()) {
                    throw refusal(part.instance().title(), hindrance.get());
                }
            }
        }
    }

    /// Searches a root disk for hard links and ACLs; empty if that takes its export, which alone
    /// shows the snapshots. That of LXD omits the ACLs of shifted files.
    Optional<DiskSurvey> searchWithoutExport(PlannedMove.Part part, Instance instance) {
        var key = part.instance();
        if (part.why() == MoveMethod.Why.DEPENDENT) {
            return Optional.of(DiskSurvey.UNSEARCHABLE);
        }
        boolean omitsAcls =
                IdMap.of(instance.config()).shifts()
                        && !capabilities.archives().exportsShiftedAcls();
        return Optional.of(key)
                .filter(_ -> instance.isRunning())
                .flatMap(_ -> DiskSurvey.inGuest(context, key, "/"))
                .filter(seen -> seen.special() || work().snapshots(key).isEmpty())
                .or(() -> Optional.of(DiskSurvey.UNSEARCHABLE).filter(_ -> omitsAcls));
    }

    /// Returns why an instance cannot go as an archive.
    Optional<Phrase> unarchivable(PlannedMove.Part part) {
        return part.links() == LinksAndAcls.REFUSED
                ? Optional.of(Phrase.of("move.files.why." + InstanceTexts.word(part.why())))
                : lostWithRecord(part.instance()).or(this::unreachableTarget);
    }

    private Optional<Phrase> unreachableTarget() {
        return Optional.of(Phrase.of("move.files.unreachable", mark.to()))
                .filter(_ -> MemberUpload.to(context.server(), mark.to()) == MemberUpload.MOVE);
    }

    /// Returns what the deletion of the original's record would take along.
    Optional<Phrase> lostWithRecord(InstanceKey key) {
        if (work().hasBackups(key)) {
            return Optional.of(Phrase.of("move.files.why.backups"));
        }
        return Optional.of(Phrase.of("move.files.why.rights"))
                .filter(_ -> capabilities.access().hasIdentities() && mayHaveRights(key));
    }

    /// LXD grants rights on an instance's record. Groups that cannot be read may have some.
    private boolean mayHaveRights(InstanceKey key) {
        return Reads.attempt(() ->
                        context.server()
                                .collections()
                                .list(List.of("auth", "groups"), "", JsonNode.class))
                .map(groups ->
                        groups.stream()
                                .flatMap(group -> group.path("permissions").valueStream())
                                .map(permission -> permission.path("url").asString(""))
                                .map(url ->
                                        url.replaceFirst("(/1\\.0/instances/[^/?]+)/[^?]*", "$1"))
                                .anyMatch(url -> InstanceKey.ofUrl(url).equals(Optional.of(key))))
                .orElse(true);
    }

    /// Returns a volume as it is listed on the source.
    ///
    /// @throws FailedException if its name is taken on the target, or if it cannot be deleted here
    StorageVolume requireMovable(AttachedVolume volume) {
        var moving = new MovingVolume(context, mark, volume);
        var original = moving.on(mark.from());
        if (moving.find(mark.to()).isPresent()) {
            throw new FailedException(Phrase.of("move.volume.taken", volume.title(), mark.to()));
        }
        if (!original.usedBy().stream().allMatch(this::isOfMove)) {
            throw new FailedException(Phrase.of("move.volume.used", volume.title()));
        }
        if (VolumeSteps.hasBackups(context.server(), volume.pool(), original)) {
            throw new FailedException(Phrase.of("members.move.refused.BACKUPS", volume.title()));
        }
        return original;
    }

    private boolean isOfMove(String user) {
        return InstanceKey.ofUrl(user).filter(mark.fellows()::contains).isPresent();
    }

    /// Returns the bytes of a volume; empty if neither the server nor a guest tells them at once.
    Optional<Long> size(AttachedVolume volume) {
        return volume.usage(context.server(), mark.from())
                .or(() -> inGuest(volume, (key, path) -> DiskSurvey.size(context, key, path)));
    }

    /// Searches a volume, without its snapshots; empty if no guest can do that.
    Optional<DiskSurvey> searchInGuest(AttachedVolume volume) {
        return inGuest(volume, (key, path) -> DiskSurvey.inGuest(context, key, path));
    }

    /// Asks a running container that has mounted the whole of a volume.
    private <T> Optional<T> inGuest(
            AttachedVolume volume, BiFunction<InstanceKey, String, Optional<T>> atPath) {
        for (var instance : instances) {
            for (var device : instance.expandedDevices().values()) {
                if (instance.isRunning()
                        && !instance.isVirtualMachine()
                        && volume.pool().equals(device.get("pool"))
                        && volume.name().equals(device.get("source"))) {
                    var path = "/" + device.getOrDefault("path", "");
                    return atPath.apply(InstanceKey.of(instance), path);
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the failure for a volume whose project allows no archive.
    static FailedException refusal(AttachedVolume volume) {
        return refusal(volume.title(), Phrase.of("move.files.why.project"));
    }

    /// Returns the failure for a disk whose hard links and ACLs nothing would keep.
    static FailedException refusal(String title, Phrase hindrance) {
        return new FailedException(Phrase.of("move.files.refused", title, hindrance));
    }

    private InstanceWork work() {
        return new InstanceWork(context);
    }
}
