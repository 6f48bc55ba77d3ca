package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.base.ExpiringValue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;

/// Caches one Ceph pool's usage for 30 seconds. Consoles poll it, and `ceph df` takes a second of
/// processor time, so calls that overlap or follow soon share one run. Thread-safe.
final class RecentUsage {
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final ExpiringValue<Supplier<PoolUsage>> outcome;

    RecentUsage(InstantSource clock) {
        outcome = new ExpiringValue<>(clock, MAX_AGE);
    }

    /// Returns the cached pool usage if it is recent, and otherwise reads it again.
    ///
    /// @throws ApiException if the read fails; failures are cached too, so that waiting callers do
    ///   not each wait for an unresponsive Ceph
    PoolUsage get(Supplier<PoolUsage> read) {
        return outcome.get(() -> attempt(read)).get();
    }

    private static Supplier<PoolUsage> attempt(Supplier<PoolUsage> read) {
        try {
            var usage = read.get();
            return () -> usage;
        } catch (ApiException e) {
            return () -> {
                throw e;
            };
        }
    }
}
