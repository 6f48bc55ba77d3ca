package dev.pileus.model.definitions;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.function.Supplier;

/// What the hosts show of the disks that a new pool formats.
///
/// @param cautions name what the erased disks hold
/// @param identities a line for each erased disk, which changes with its content
/// @param again reads the hosts anew; blocks
public record DiskReview(
        List<Remark> obstacles,
        List<Remark> cautions,
        List<String> identities,
        Supplier<DiskReview> again) {

    /// The review of a plan that formats no disk.
    public static final DiskReview NONE =
            new DiskReview(List.of(), List.of(), List.of(), () -> DiskReview.NONE);

    /// Reads the hosts anew, since the plan may have been open for long; blocks.
    ///
    /// @throws FailedException if a disk has come into use, or holds something else
    public void confirm() {
        var now = again.get();
        if (!now.obstacles.isEmpty()) {
            throw new FailedException(now.obstacles.getFirst().sentences());
        }
        if (!identities.containsAll(now.identities)) {
            throw new FailedException(Phrase.of("definitions.wipes.changed"));
        }
    }
}
