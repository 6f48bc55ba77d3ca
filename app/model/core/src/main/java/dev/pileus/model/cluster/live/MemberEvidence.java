package dev.pileus.model.cluster.live;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.MemberImage.HeartbeatMessage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Reachability.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Derives one member's [Reachability] from its status and from the probes of the console. Not
/// thread-safe.
final class MemberEvidence {
    /// How long a successful probe proves that a member is reachable, if its status, such as
    /// Evacuated, does not show it.
    private static final Duration ANSWER_AGE = Duration.ofMinutes(1);

    private MemberStatus status = MemberStatus.UNKNOWN;
    private Instant answered = Instant.MIN;
    private @Nullable Instant failingSince;

    /// Whether the cluster has listed the member as Offline since its last answer.
    private boolean wasOffline;

    /// Whether a server has reported a failure to reach the member since its last answer. Unlike a
    /// timeout, that cannot be a fault of the console's own network.
    private boolean failureRelayed;

    /// The requests that have timed out since the last answer, while the member was listed as
    /// Online.
    private int timeouts;

    private Optional<Reachability> direct = Optional.empty();

    /// Records the member's entry in a member list.
    ///
    /// @param sameLeader whether the previous list named the same leader. A new one may list all
    ///   members as Online until it has missed their heartbeats.
    void listed(ClusterMember member, boolean sameLeader, Instant at) {
        var before = status;
        status = member.condition();
        direct = Optional.empty();
        if (status == MemberStatus.OFFLINE) {
            wasOffline = true;
            failingSince =
                    HeartbeatMessage.silentSince(member.message())
                            .orElse(failingSince == null ? at : failingSince);
        } else if (status == MemberStatus.ONLINE && before == MemberStatus.OFFLINE) {
            wasOffline = false;
            if (sameLeader) {
                answered(at); // a heartbeat has arrived
            }
        }
    }

    /// Records that a forwarded request has reached the member.
    void answered(Instant at) {
        if (status != MemberStatus.OFFLINE) {
            answered = at;
            failingSince = null;
            failureRelayed = false;
            timeouts = 0;
            wasOffline = false;
        }
    }

    /// Records that a forwarded request has not reached the member, although the cluster answers.
    void timedOut(Instant at) {
        failed(at);
        if (status == MemberStatus.ONLINE) {
            timeouts++;
        }
    }

    /// Returns whether the member had gone silent before the cluster listed it as Offline. An
    /// election can explain one timeout.
    boolean hasTimedOut() {
        return timeouts > 1;
    }

    private void failed(Instant at) {
        if (failingSince == null) {
            failingSince = at;
        }
    }

    /// Records that the forwarding server has answered that it cannot reach the member.
    void failedBehindServer(Instant at) {
        failed(at);
        failureRelayed = true;
    }

    /// Records that the member has refused a forwarded request because it waits for an upgrade.
    /// That counts as an answer, since the member runs and votes. It counts as a failure if the
    /// member is listed as Online: the cluster is then unaware of the wait, and may choose it as a
    /// target.
    void refusedWhileWaiting(Instant at) {
        if (status == MemberStatus.ONLINE) {
            failed(at);
        } else {
            answered(at);
        }
    }

    /// Records whether the member has accepted a direct connection from this computer.
    void connected(boolean accepted, Instant at) {
        if (accepted) {
            direct = Optional.of(Reachability.answers(Probe.DIRECT));
        } else {
            failed(at);
            direct =
                    Optional.of(
                            Reachability.silent(Probe.DIRECT, Optional.ofNullable(failingSince)));
        }
    }

    boolean isFailing() {
        return failingSince != null;
    }

    /// Returns this member's reachability from its listed status and the console's probes. Use it
    /// only if the member list was read recently.
    ///
    /// @param threshold the silence after which the cluster counts a member as offline
    Reachability current(Instant now, Duration threshold) {
        var since = failingSince;
        if (since == null) {
            if (status == MemberStatus.ONLINE) {
                return Reachability.answers(Probe.HEARTBEAT);
            }
            return answered.isAfter(now.minus(ANSWER_AGE))
                    ? Reachability.answers(Probe.REQUEST)
                    : Reachability.UNPROBED;
        }
        if (wasOffline) {
            return Reachability.silent(Probe.HEARTBEAT, Optional.of(since));
        }
        // Never counts an Online member as down: the leader may still get its heartbeats although
        // requests fail.
        return status == MemberStatus.ONLINE || now.isBefore(since.plus(threshold))
                ? Reachability.failing(since)
                : Reachability.silent(Probe.REQUEST, Optional.of(since));
    }

    /// Returns the reachability while the member list is outdated, so that its statuses prove
    /// nothing.
    Reachability outdated() {
        if (direct.isPresent()) {
            return direct.get();
        }
        if (wasOffline) {
            return Reachability.silent(Probe.HEARTBEAT, Optional.ofNullable(failingSince));
        }
        return failureRelayed && failingSince != null
                ? Reachability.failing(failingSince)
                : Reachability.UNPROBED;
    }
}
