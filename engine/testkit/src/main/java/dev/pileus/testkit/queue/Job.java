package dev.pileus.testkit.queue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// A test class in the queue.
///
/// @param tags the JUnit tag expression that its cases must match
/// @param cases narrows the class down, as `$NESTED`, `#METHOD` or both do after its name; may be
///   empty
/// @param estimate its recorded wall time
/// @param rank a job of a lower rank starts first; from [#OPTIONAL] on, it starts only if it can
///   end within the run's time limit
record Job(TestClass test, String tags, String cases, Duration estimate, int rank) {
    static final int REQUIRED = 0;
    static final int OPTIONAL = 1;

    private static final Duration LEAST_LIMIT = Duration.ofMinutes(20);
    private static final int LIMIT_IN_ESTIMATES = 3;

    /// Returns the time after which the job counts as hung.
    Duration limit() {
        return Collections.max(List.of(LEAST_LIMIT, estimate.multipliedBy(LIMIT_IN_ESTIMATES)));
    }

    Job withRank(int newRank) {
        return new Job(test, tags, cases, estimate, newRank);
    }

    boolean fitsInto(Duration timeLeft) {
        return rank == REQUIRED || estimate.compareTo(timeLeft) < 0;
    }

    JvmKind jvmKind() {
        return new JvmKind(test.module(), test.isIntegrationTest());
    }

    /// The jobs that can share a JVM. As under Maven, unit tests and integration tests do not.
    record JvmKind(String module, boolean integration) {}
}
