package dev.pileus.model.internal.backup.run;

import dev.pileus.model.internal.backup.pause.InterruptionTarget;
import dev.pileus.model.internal.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.internal.backup.run.CaptureGroup.Disk;
import dev.pileus.model.internal.backup.store.Capture;
import dev.pileus.model.internal.state.ShutdownLimit;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// What the plan of a backup says about pauses, commands and archives that are read while running.
record CapturePreview(CapturePlan plan, BackupRoom room, BackupSettings settings) {
    /// The assumed speed at which a pool without atomic snapshots copies files.
    private static final long BYTES_PER_SECOND = 100_000_000;

    private static final int NAMED = 10;

    private Stream<Disk> disks() {
        return plan.groups().stream().flatMap(group -> group.disks().stream());
    }

    List<Remark> remarks() {
        var remarks = new ArrayList<>(plan.remarks());
        var interrupting = plan.groups().stream().filter(CaptureGroup::interrupts).toList();
        interrupting.forEach(group -> remarks.add(pause(group)));
        remarks.addAll(ShutdownLimit.remarks(plan.shutdowns()));
        if (interrupting.isEmpty() && disks().anyMatch(one -> one.candidate().running())) {
            remarks.add(Remark.neutral("backup.plan.running"));
        }
        var commanded =
                plan.groups().stream()
                        .flatMap(group -> group.targets().stream())
                        .filter(one -> !one.before().isEmpty() || !one.after().isEmpty())
                        .toList();
        if (!commanded.isEmpty()) {
            remarks.add(Remark.neutral("backup.plan.commands", names(commanded)));
        }
        if (disks().anyMatch(Disk::snapshot)
                && LocalCompression.nearest(settings.format()) != settings.format()) {
            remarks.add(Remark.caution("backup.plan.compressor", settings.compression()));
        }
        remarks.addAll(Capture.remarks(plan.expected()));
        return remarks;
    }

    private Remark pause(CaptureGroup group) {
        var parts = new ArrayList<Phrase>();
        for (var action : List.of(Action.PAUSE, Action.STOP)) {
            var some = group.targets().stream().filter(one -> one.action() == action).toList();
            if (!some.isEmpty()) {
                parts.add(
                        Phrase.of(
                                action == Action.STOP ? "backup.plan.stop" : "backup.plan.pause",
                                names(some)));
            }
        }
        long limit = group.maxPause().toSeconds();
        var seconds = estimate(group);
        boolean over = seconds.orElse(0) > limit;
        return new Remark(
                over ? Tone.CAUTION : Tone.NEUTRAL,
                new Phrase.Joined(" ", parts),
                seconds.isEmpty()
                        ? Phrase.of("backup.plan.pause.unknown", limit)
                        : Phrase.of(
                                over ? "backup.plan.pause.over" : "backup.plan.pause.about",
                                limit,
                                seconds.getAsLong()));
    }

    /// Returns the seconds of the last pause, or else those that the snapshots will take; empty if
    /// a size is unknown.
    private OptionalLong estimate(CaptureGroup group) {
        var first = group.disks().getFirst();
        var last = room.previous().get(first.label());
        if (last != null
                && last.capture().method() == Capture.Method.PAUSED
                && first.method() == Capture.Method.PAUSED) {
            return OptionalLong.of(Math.ceilDiv(last.capture().pauseMillis(), 1000));
        }
        var copied = group.disks().stream().filter(one -> !one.atomic()).map(Disk::label).toList();
        if (!room.sizes().keySet().containsAll(copied)) {
            return OptionalLong.empty();
        }
        long bytes = copied.stream().mapToLong(room::unpackedSize).sum();
        return OptionalLong.of(1 + Math.ceilDiv(bytes, BYTES_PER_SECOND));
    }

    private static Phrase names(List<InterruptionTarget> targets) {
        return Phrase.firstOf(
                targets.stream().map(one -> one.key().project() + "/" + one.key().name()).toList(),
                NAMED,
                ", ");
    }
}
