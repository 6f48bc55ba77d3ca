package dev.pileus.model.members.maintenance;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Project;
import dev.pileus.api.Warning;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.server.Capabilities;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/// Whether the leader has recorded a current heartbeat of an evacuated member. Until it has, a
/// restore stops each instance and then refuses to move it.
///
/// The status Evacuated hides Offline, and with event hubs a forwarded request proves nothing. But
/// the leader renews a warning at every failed heartbeat, and stores the answers of a round at its
/// end. A round takes half the offline threshold, so a success is stored within one threshold of
/// the last failure. A missing warning proves nothing if the member has returned before a new
/// leader's first round, or if the leader has stopped its rounds.
///
/// @param missed the evidence that the heartbeat is missing
/// @param doubtful whether the evidence leaves it open, so that only waiting for `period` helps
/// @param period the longest time from a failed heartbeat until the next one is stored
public record LeaderHeartbeat(Optional<Miss> missed, boolean doubtful, Duration period) {
    private static final String OFFLINE = "Offline cluster member";
    private static final Duration MARGIN = Duration.ofSeconds(2);
    private static final Retry POLL = Retry.every(Duration.ofSeconds(1));
    private static final Pattern UPTIME =
            Pattern.compile("(?m)^(?:incus|lxd)_uptime_seconds (\\d+(?:\\.\\d+)?(?:e[+-]\\d+)?)$");

    /// What a request has told of a missing heartbeat, in the words of the leader.
    public record Miss(String request, String leader, String message) {}

    /// Waits until the leader has the heartbeat, for three periods at most.
    ///
    /// @param goOn asked before each pause; false ends the wait
    /// @return the evidence if the heartbeat is still missing
    public static Optional<Miss> await(ServerApi server, String member, BooleanSupplier goOn) {
        var first = read(server, member);
        if (first.missed.isEmpty() && !first.doubtful) {
            return Optional.empty();
        }
        var waited = Deadline.in(first.period);
        return POLL.within(first.period.multipliedBy(3))
                .poll(
                        () -> read(server, member),
                        now ->
                                (now.missed.isEmpty() && (!now.doubtful || waited.passed()))
                                        || !goOn.getAsBoolean())
                .missed;
    }

    /// Reads the evidence, by the server's clock. What cannot be read makes it doubtful.
    public static LeaderHeartbeat read(ServerApi server, String member) {
        var period = period("");
        try {
            var about = server.server().getDated("");
            period = period(about.server().config().getOrDefault("cluster.offline_threshold", ""));
            if (about.date().isEmpty()) {
                return new LeaderHeartbeat(Optional.empty(), true, period);
            }
            var members = server.members().list();
            var found = of(member, members, server.warnings().list(), about.date().get(), period);
            return found.doubtful
                            || !Capabilities.of(about.server()).cluster().restoresByHeartbeat()
                    ? found
                    : found.withUptimeIn(server.server().metrics(member, Project.DEFAULT));
        } catch (ClientException unread) {
            return new LeaderHeartbeat(Optional.empty(), true, period);
        }
    }

    /// Doubts the heartbeat while the member's daemon is younger than the period.
    LeaderHeartbeat withUptimeIn(String metrics) {
        var uptime = UPTIME.matcher(metrics);
        boolean young = uptime.find() && Double.parseDouble(uptime.group(1)) < period.toSeconds();
        return new LeaderHeartbeat(missed, doubtful || young, period);
    }

    private static Duration period(String threshold) {
        return MARGIN.plusSeconds(threshold.matches("\\d{1,9}") ? Integer.parseInt(threshold) : 20);
    }

    static LeaderHeartbeat of(
            String member,
            List<ClusterMember> members,
            List<Warning> warnings,
            Instant now,
            Duration period) {
        var missed =
                members.stream()
                        .filter(one -> one.isLeader() && one.condition() == MemberStatus.OFFLINE)
                        .map(one ->
                                new Miss(
                                        "GET /1.0/cluster/members",
                                        one.serverName(),
                                        one.message()))
                        .findFirst();
        // A cluster that has just regained its quorum had no leader to record a failure.
        boolean doubtful = has(members, MemberStatus.OFFLINE) && !has(members, MemberStatus.ONLINE);
        doubtful |= missed.isPresent();
        for (var warning : warnings) {
            var subject = subject(warning, members);
            if (!warning.type().equals(OFFLINE) || !subject.orElse(member).equals(member)) {
                continue;
            }
            boolean recent = warning.lastSeenAt().plus(period).isAfter(now);
            if (recent && subject.isPresent()) {
                missed =
                        Optional.of(
                                new Miss(
                                        "GET /1.0/warnings",
                                        warning.location(),
                                        warning.lastMessage()));
            }
            doubtful |= recent || isOpenAtLeader(warning, members);
        }
        return new LeaderHeartbeat(missed, doubtful, period);
    }

    private static boolean has(List<ClusterMember> members, MemberStatus status) {
        return members.stream().anyMatch(one -> one.condition() == status);
    }

    /// Returns the member that a warning names. Incus names it only in the text of a failed
    /// connection, and not at all if the member has refused the heartbeat.
    private static Optional<String> subject(Warning warning, List<ClusterMember> members) {
        return members.stream()
                .filter(one ->
                        warning.entityUrl().endsWith("/cluster/members/" + one.serverName())
                                || warning.lastMessage().contains(one.url() + "/"))
                .map(ClusterMember::serverName)
                .findFirst();
    }

    /// Ignores the warnings of a former leader, which are never resolved.
    private static boolean isOpenAtLeader(Warning warning, List<ClusterMember> members) {
        return !warning.status().equals("resolved")
                && members.stream()
                        .anyMatch(one ->
                                one.isLeader() && one.serverName().equals(warning.location()));
    }
}
