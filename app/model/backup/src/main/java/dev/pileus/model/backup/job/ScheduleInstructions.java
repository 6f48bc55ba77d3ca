package dev.pileus.model.backup.job;

import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.util.List;

/// The files that were written for the system's scheduler, and what the user does with them.
///
/// @param enable commands for a terminal, which also apply a changed time
/// @param trial starts one run the way the scheduler will
public record ScheduleInstructions(
        List<Path> files,
        List<String> enable,
        String trial,
        List<String> disable,
        List<Remark> cautions) {
    public ScheduleInstructions {
        files = List.copyOf(files);
        enable = List.copyOf(enable);
        disable = List.copyOf(disable);
        cautions = List.copyOf(cautions);
    }
}
