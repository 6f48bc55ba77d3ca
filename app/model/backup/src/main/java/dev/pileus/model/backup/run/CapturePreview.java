package dev.pileus.model.backup.run;

import dev.pileus.model.backup.pause.InterruptionTarget;
import dev.pileus.model.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.backup.run.CaptureGroup.Disk;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// What the plan of a backup says about pauses, commands and archives that are read while running.
record CapturePreview(CapturePlan plan, BackupRoom room, BackupSettings settings) {

    private static final int NAMED = 10;

    private Stream<Disk> disks() {
        return plan.groups().stream().flatMap(group -> group.disks().stream());
    }

    List<Remark> remarks() {
        var remarks = new ArrayList<>(plan.remarks());
        var interrupting = plan.groups().stream().filter(CaptureGroup::interrupts).toList();
        var usual = new ArrayList<CaptureGroup>();
        for (var group : interrupting) {
            if (group.insists() || isOver(group)) {
                remarks.add(pause(group));
            } else {
                usual.add(group);
            }
        }
        if (!usual.isEmpty()) {
            remarks.add(pauses(usual));
        }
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
        remarks.addAll(Capture.remarks(plan.expected()));
        return remarks;
    }

    /// Describes the default's pauses in one remark, since there may be hundreds.
    private Remark pauses(List<CaptureGroup> groups) {
        var targets = groups.stream().flatMap(group -> group.targets().stream()).toList();
        long limit =
                groups.stream().mapToLong(group -> group.maxPause().toSeconds()).max().orElse(0);
        var seconds = groups.stream().map(this::estimate).toList();
        return new Remark(
                Tone.NEUTRAL,
                Phrase.of("backup.plan.pause", names(targets)),
                seconds.contains(OptionalLong.empty())
                        ? Phrase.of("backup.plan.pause.measured", limit)
                        : Phrase.of(
                                "backup.plan.pause.about",
                                limit,
                                seconds.stream()
                                        .mapToLong(OptionalLong::getAsLong)
                                        .max()
                                        .orElse(0)));
    }

    private boolean isOver(CaptureGroup group) {
        return estimate(group).orElse(0) > group.maxPause().toSeconds();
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
        boolean over = isOver(group);
        var ifOver = group.insists() ? "backup.plan.pause.over" : "backup.plan.pause.skipped";
        return new Remark(
                over ? Tone.CAUTION : Tone.NEUTRAL,
                new Phrase.Joined(" ", parts),
                seconds.isEmpty()
                        ? Phrase.of("backup.plan.pause.unknown", limit)
                        : Phrase.of(
                                over ? ifOver : "backup.plan.pause.about",
                                limit,
                                seconds.getAsLong()));
    }

    /// Returns the seconds that the snapshots will take; empty if a size is unknown.
    private OptionalLong estimate(CaptureGroup group) {
        var copied = group.copied().stream().map(BackupCandidate::label).toList();
        if (!room.sizes().keySet().containsAll(copied)) {
            return OptionalLong.empty();
        }
        long bytes = copied.stream().mapToLong(room::unpackedSize).sum();
        return OptionalLong.of(SnapshotCopies.seconds(group, bytes, room.previous()));
    }

    private static Phrase names(List<InterruptionTarget> targets) {
        return Phrase.firstOf(
                targets.stream().map(one -> one.key().project() + "/" + one.key().name()).toList(),
                NAMED,
                ", ");
    }
}
