package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Caches one Ceph pool's usage for 30 seconds. Consoles poll it, and `ceph df` takes a second of
/// processor time, so calls that overlap or follow soon share one run. Thread-safe.
final class RecentUsage {
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final InstantSource clock;
    private @Nullable Supplier<PoolUsage> outcome;
    private Instant readAt = Instant.EPOCH;

    RecentUsage(InstantSource clock) {
        this.clock = clock;
    }

    /// Returns the cached pool usage if it is recent, and otherwise reads it again.
    ///
    /// @throws ApiException if the read fails; failures are cached too, so that waiting callers do
    ///   not each wait for an unresponsive Ceph
    synchronized PoolUsage get(Supplier<PoolUsage> read) {
        var age = Duration.between(readAt, clock.instant());
        if (outcome == null || age.isNegative() || age.compareTo(MAX_AGE) > 0) {
            try {
                var usage = read.get();
                outcome = () -> usage;
            } catch (ApiException e) {
                outcome =
                        () -> {
                            throw e;
                        };
            }
            readAt = clock.instant();
        }
        return outcome.get();
    }
}
