package dev.pileus.database.raft;

/// A member's role in the replicated database.
public enum RaftRole {
    /// A member that has a replica of the database and a vote in Raft.
    VOTER,
    /// A member that has a replica of the database but no vote, ready to become a voter.
    STANDBY,
    /// A member that has no replica of the database, and reads through members that have one.
    SPARE
}
