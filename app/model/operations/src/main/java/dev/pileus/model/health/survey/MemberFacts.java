package dev.pileus.model.health.survey;

import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.model.compare.MemberTraits;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The details that one member has reported for the health checks. Each is empty if the member has
/// not reported it.
///
/// @param drivers the version of each instance driver, such as `lxc` and `qemu`
/// @param cpuVendor asked only in clusters that have virtual machines
/// @param pools space and inodes, of the pools that could be read
/// @param traits those in which a difference between members can matter
public record MemberFacts(
        Optional<String> version,
        Optional<Map<String, String>> drivers,
        Optional<String> cpuVendor,
        Optional<ClockOffset> clock,
        Map<String, PoolUsage> pools,
        Optional<MemberTraits> traits) {
    /// The facts of a member that has refused or failed every request.
    public static final MemberFacts NONE =
            new MemberFacts(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Map.of(),
                    Optional.empty());

    public MemberFacts {
        pools = Map.copyOf(pools);
    }

    /// The bounds of how far a member's clock is ahead of this computer's.
    public record ClockOffset(Duration least, Duration most) {
        /// Derives the bounds of a member's clock offset from the date in its response, which is
        /// rounded down to a second.
        public static ClockOffset of(Instant asked, Instant date, Instant answered) {
            return new ClockOffset(
                    Duration.between(answered, date), Duration.between(asked, date.plusSeconds(1)));
        }

        /// Returns the smallest possible difference between two members' clocks, given the bounds
        /// of their offsets.
        public Duration distanceTo(ClockOffset other) {
            return Collections.max(
                    List.of(Duration.ZERO, least.minus(other.most), other.least.minus(most)));
        }
    }
}
