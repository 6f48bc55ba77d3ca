package dev.pileus.model.backup.job;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A schedule as the journal stores it.
///
/// @param access how its runs connect; empty until the system's job has been written
/// @param setUpAt when it was first set up
public record SavedSchedule(BackupSetup setup, Optional<JobAccess> access, Instant setUpAt) {
    public SavedSchedule {
        Stream.of(setup, access, setUpAt).forEach(Objects::requireNonNull);
    }

    String name() {
        return setup.name();
    }
}
