package dev.pileus.model.backup.job;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import java.util.HashMap;
import java.util.Map;

/// What this computer's scheduler says of a cluster's schedules. Travels with a `ClusterImage` as
/// an observation.
///
/// @param enabled by the schedule's name; lacks those for which the scheduler could not be asked
public record ScheduleStates(Map<String, Boolean> enabled) {
    private static final ScheduleStates UNKNOWN = new ScheduleStates(Map.of());

    public ScheduleStates {
        enabled = Map.copyOf(enabled);
    }

    public static ScheduleStates of(ClusterImage image) {
        return image.observations().get(ScheduleStates.class).orElse(UNKNOWN);
    }

    /// Asks the scheduler about each schedule of a journal. Blocks.
    public static ScheduleStates ask(BackupJournal journal) {
        var enabled = new HashMap<String, Boolean>();
        try {
            for (var schedule : journal.schedules()) {
                new SystemJob(BackupJob.scheduler(journal, schedule.name()))
                        .isEnabled()
                        .ifPresent(answer -> enabled.put(schedule.name(), answer));
            }
        } catch (FailedException unreadable) {
            // The status of the backups reports a journal that cannot be read.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return new ScheduleStates(enabled);
    }

    public boolean isOn(BackupSetup setup) {
        return enabled.getOrDefault(setup.name(), false);
    }

    public boolean isOff(BackupSetup setup) {
        return !enabled.getOrDefault(setup.name(), true);
    }
}
