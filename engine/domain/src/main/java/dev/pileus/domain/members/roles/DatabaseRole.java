package dev.pileus.domain.members.roles;

import java.util.Arrays;

/// A member's role in the replicated database.
public enum DatabaseRole {
    VOTER(0),
    /// Keeps a replica but does not vote.
    STANDBY(1),
    /// Keeps no replica, and queries the members that do.
    SPARE(2);

    private final int number;

    DatabaseRole(int number) {
        this.number = number;
    }

    /// Returns the number stored in `raft_nodes`.
    public int number() {
        return number;
    }

    /// Returns the role with this number in `raft_nodes`.
    ///
    /// @throws IllegalArgumentException if there is none
    public static DatabaseRole of(long number) {
        return Arrays.stream(values())
                .filter(role -> role.number == number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no role " + number));
    }
}
