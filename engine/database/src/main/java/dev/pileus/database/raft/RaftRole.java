package dev.pileus.database.raft;

/// A member's role in the replicated database.
public enum RaftRole {
    /// Has a replica and a vote.
    VOTER,
    /// Has a replica without a vote, ready to become a voter.
    STANDBY,
    /// Has no replica, and reads through members that have one.
    SPARE
}
