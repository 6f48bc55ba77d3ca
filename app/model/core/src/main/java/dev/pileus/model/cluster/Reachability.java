package dev.pileus.model.cluster;

import java.time.Instant;
import java.util.Optional;

/// Whether a member answers. It is kept apart from the member's status, because servers report
/// Evacuated, Evacuating, Restoring and Blocked in place of Offline.
///
/// @param probe where the newest evidence comes from
/// @param since when the member stopped answering; empty if it answers, or if the time is not known
public record Reachability(State state, Probe probe, Optional<Instant> since) {

    /// The reachability of a member whose status hides whether it runs (such as Evacuated), and for
    /// which there is no recent probe result.
    public static final Reachability UNPROBED =
            new Reachability(State.UNKNOWN, Probe.NONE, Optional.empty());

    /// Whether the member answers, according to the latest heartbeat, request or direct connection.
    public enum State {
        ANSWERS,
        /// The member has not answered for as long as the cluster's offline threshold.
        SILENT,
        /// There is no current evidence, or the member has only just stopped answering.
        UNKNOWN
    }

    /// The source of the evidence on whether a member answers.
    public enum Probe {
        /// The status Online or Offline, which the leader derives from heartbeats.
        HEARTBEAT,
        /// The status Offline from a leader that has recorded no heartbeat of any member since this
        /// member's last one.
        UNRECORDED,
        /// The reachability is known from the success or failure of a request that the cluster
        /// forwarded to the member.
        REQUEST,
        /// The reachability is known from an attempt to connect from this computer to the member's
        /// port, which is made while the cluster cannot be read.
        DIRECT,
        NONE
    }

    public static Reachability answers(Probe probe) {
        return new Reachability(State.ANSWERS, probe, Optional.empty());
    }

    public static Reachability silent(Probe probe, Optional<Instant> since) {
        return new Reachability(State.SILENT, probe, since);
    }

    /// Returns the reachability of a member whose requests fail since a moment, but that the
    /// cluster does not count as offline yet.
    public static Reachability failing(Instant since) {
        return new Reachability(State.UNKNOWN, Probe.REQUEST, Optional.of(since));
    }

    /// Returns this reachability as it counts while the leader records no heartbeats.
    public Reachability unrecorded() {
        return new Reachability(state, Probe.UNRECORDED, since);
    }

    /// Returns whether the newest probe has failed, however long the member has been silent.
    public boolean hasFailed() {
        return state != State.ANSWERS && probe != Probe.NONE;
    }
}
