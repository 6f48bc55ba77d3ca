package dev.pileus.model.instances.mover;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.VolumeSteps;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A local volume during a move. Its copy on the target has the same name. Both hold the move's ID,
/// and only such a volume is deleted, while the other one exists. Methods block.
record MovingVolume(StepContext context, MoveMark mark, AttachedVolume volume) {
    /// Follows the move's ID on a copy that has all writes of its original.
    private static final String WHOLE = " whole";

    Optional<StorageVolume> find(String member) {
        return context.server().volumes().list(volume.project(), volume.pool()).stream()
                .filter(listed ->
                        listed.name().equals(volume.name()) && listed.location().equals(member))
                .findFirst();
    }

    StorageVolume on(String member) {
        return find(member)
                .orElseThrow(() -> new FailedException(Phrase.of("plan.missing", volume.title())));
    }

    MoveExport export() {
        return new MoveExport(
                context,
                mark,
                ExportSource.volume(volume.project(), volume.pool(), mark.from(), volume.name()));
    }

    List<String> snapshots(StorageVolume found) {
        return context.server().volumes().snapshots(volume.pool(), found);
    }

    /// Marks the original, whose copy inherits the key.
    void markOriginal() {
        setMark(on(mark.from()), mark.id());
    }

    /// Fails unless the copy has every snapshot of the original.
    void verify(StorageVolume original) {
        var missing = new ArrayList<>(snapshots(original));
        missing.removeAll(snapshots(original.on(mark.to())));
        if (!missing.isEmpty()) {
            throw new FailedException(
                    Phrase.of("move.snapshotDiffers", volume.title() + "/" + missing.getFirst()));
        }
    }

    /// Records whether the copy on the target may take the original's place. Does nothing if there
    /// is no copy.
    void setWhole(boolean whole) {
        var value = whole ? mark.id() + WHOLE : mark.id();
        find(mark.to())
                .filter(this::isMarked)
                .filter(copy -> !value.equals(copy.config().get(MoveMark.KEY)))
                .ifPresent(copy -> setMark(copy, value));
    }

    /// Returns whether the copy was recorded as whole, or has lost its mark with the original's
    /// end.
    boolean isWhole() {
        return find(mark.to())
                .filter(copy -> !mark.id().equals(copy.config().get(MoveMark.KEY)))
                .isPresent();
    }

    /// Ends the move with the volume on one member: deletes the other copy, and what the move has
    /// added to this one.
    void keepOn(String member) {
        var kept = on(member);
        // The search for hard links exports a volume before it is marked.
        if (find(mark.from()).isPresent()) {
            export().discard();
        }
        if (!isMarked(kept)) {
            return;
        }
        var calls = context.server().volumes();
        for (var snapshot : snapshots(kept)) {
            if (snapshot.startsWith(mark.prefix())) {
                context.finish(calls.deleteSnapshot(volume.pool(), kept, snapshot), MoveMark.LIMIT);
            }
        }
        find(member.equals(mark.to()) ? mark.from() : mark.to())
                .filter(this::isMarked)
                .ifPresent(this::delete);
        setMark(kept, "");
    }

    private void delete(StorageVolume redundant) {
        if (VolumeSteps.hasBackups(context.server(), volume.pool(), redundant)) {
            throw new FailedException(Phrase.of("members.move.refused.BACKUPS", volume.title()));
        }
        context.server().volumes().delete(volume.pool(), redundant);
    }

    private boolean isMarked(StorageVolume found) {
        return found.config().getOrDefault(MoveMark.KEY, "").startsWith(mark.id());
    }

    /// A patch without the description would erase it.
    private void setMark(StorageVolume found, String value) {
        var change = new ConfigUpdate(found.description(), Map.of(MoveMark.KEY, value));
        context.server()
                .volumes()
                .change(volume.project(), volume.pool(), found.location(), volume.name(), change);
    }
}
