package dev.pileus.model.cluster;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberStatus;
import dev.pileus.cloud.ServiceAddress;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/// One member as the console knows it.
///
/// @param load empty while unknown: the member is unreachable, or the server cannot report it
/// @param loadHistory one-minute load per processor (0 idle, 1 all busy), oldest first, at most an
///   hour
/// @param silentSince for a silent member, the time of its last heartbeat from the status message
///   or, if that has none, when the console first missed it
/// @param reachability whether the member answers, whatever its status
/// @param otherLeader the leader that this member names, if it is not the one in the member list
public record MemberImage(
        ClusterMember member,
        Optional<MemberLoad> load,
        List<LoadSample> loadHistory,
        Optional<Instant> silentSince,
        Reachability reachability,
        Optional<String> otherLeader) {
    public MemberImage {
        loadHistory = List.copyOf(loadHistory);
    }

    /// Creates a member that counts as reachable, unless its status is Offline.
    public MemberImage(
            ClusterMember member,
            Optional<MemberLoad> load,
            List<LoadSample> loadHistory,
            Optional<Instant> silentSince) {
        this(
                member,
                load,
                loadHistory,
                silentSince,
                member.condition() == MemberStatus.OFFLINE
                        ? Reachability.silent(Reachability.Probe.HEARTBEAT, silentSince)
                        : Reachability.answers(Reachability.Probe.HEARTBEAT),
                Optional.empty());
    }

    /// Returns a copy with the member's reachability replaced.
    public MemberImage with(Reachability other) {
        var since = other.since().filter(_ -> other.state() == Reachability.State.SILENT);
        return new MemberImage(member, load, loadHistory, since, other, otherLeader);
    }

    /// Returns whether the member is known to answer. If not, it is silent or its state is unknown.
    public boolean answers() {
        return reachability.state() == Reachability.State.ANSWERS;
    }

    /// Returns whether the member is known not to answer, in any status.
    public boolean isSilent() {
        return reachability.state() == Reachability.State.SILENT;
    }

    public String name() {
        return member.serverName();
    }

    /// Returns whether the member takes part in a Ceph cluster that Pileus has set up.
    public boolean hasManagedCeph() {
        return ServiceAddress.isMarked(member);
    }

    public MemberStatus condition() {
        return member.condition();
    }

    /// The load at one moment, per processor.
    public record LoadSample(Instant at, double load) {}

    /// Parses the status message of an offline member, in both its forms (contract 9.2): `No
    /// heartbeat for 2m31.336311212s (2026-11-20 15:57:16.960657313 +0000 UTC)` and `No heartbeat
    /// for 2m31s (2026-11-20 15:57:16 +0000)`.
    public static final class HeartbeatMessage {
        private static final String BEGINNING = "No heartbeat for ";
        private static final Pattern TIME =
                Pattern.compile(
                        "\\((\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)? [+-]\\d{4})");
        private static final DateTimeFormatter FORM =
                new DateTimeFormatterBuilder()
                        .appendPattern("uuuu-MM-dd HH:mm:ss")
                        .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                        .appendPattern(" xx")
                        .toFormatter(Locale.ROOT);

        private HeartbeatMessage() {}

        /// Returns whether a status message is a missing-heartbeat message.
        public static boolean isOne(String message) {
            return message.startsWith(BEGINNING);
        }

        /// Returns the time of the last heartbeat, if the message contains one.
        public static Optional<Instant> silentSince(String message) {
            var time = TIME.matcher(message);
            if (!time.find()) {
                return Optional.empty();
            }
            try {
                var heard = OffsetDateTime.parse(time.group(1), FORM);
                // Returns empty for year 1, Go's zero time: the member never sent a heartbeat.
                return heard.getYear() == 1 ? Optional.empty() : Optional.of(heard.toInstant());
            } catch (DateTimeException notATime) {
                return Optional.empty();
            }
        }
    }

    /// A member's processor load, memory use, uptime and storage pool usage.
    ///
    /// @param load one-minute load average; empty if the server does not report it (LXD 5.0)
    /// @param processors hardware threads; 0 while unknown
    /// @param memoryUsed bytes, including virtual machines; on some servers also including caches
    /// @param memoryTotal bytes; 0 while unknown
    /// @param uptime of the host, if the server reports it
    /// @param pools the usage of each storage pool in bytes, if the server reports it
    /// @param report the API responses from which these figures come
    public record MemberLoad(
            OptionalDouble load,
            int processors,
            long memoryUsed,
            long memoryTotal,
            Optional<Duration> uptime,
            Map<String, MemberState.Usage> pools,
            MemberReport report) {
        public MemberLoad {
            pools = Map.copyOf(pools);
        }

        /// Creates load figures without the API responses from which they come.
        public MemberLoad(
                OptionalDouble load,
                int processors,
                long memoryUsed,
                long memoryTotal,
                Optional<Duration> uptime,
                Map<String, MemberState.Usage> pools) {
            this(load, processors, memoryUsed, memoryTotal, uptime, pools, MemberReport.NONE);
        }

        /// Returns these load figures with the API responses from which they come.
        public MemberLoad with(MemberReport other) {
            return new MemberLoad(load, processors, memoryUsed, memoryTotal, uptime, pools, other);
        }

        /// Returns these load figures with other bytes in use, for a forecast.
        public MemberLoad using(long memory, Map<String, MemberState.Usage> storage) {
            return new MemberLoad(load, processors, memory, memoryTotal, uptime, storage, report);
        }

        /// Share of the processors in use, 0 to 1; empty while unknown.
        public OptionalDouble processorShare() {
            return load.isEmpty() || processors == 0
                    ? OptionalDouble.empty()
                    : OptionalDouble.of(Math.min(1, load.getAsDouble() / processors));
        }

        /// Share of the memory in use, 0 to 1; 0 while unknown.
        public double memoryShare() {
            return memoryTotal == 0 ? 0 : Math.min(1, (double) memoryUsed / memoryTotal);
        }
    }
}
