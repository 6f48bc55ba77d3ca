package dev.pileus.domain.members;

import java.util.Arrays;

/// The lifecycle state of a member, stored in `nodes.state`.
public enum MemberPhase {
    CREATED(0),
    /// The member is still joining. It is omitted from member lists, and deleted if the join fails.
    PENDING(1),
    EVACUATED(2),
    EVACUATING(3),
    RESTORING(4);

    private final int number;

    MemberPhase(int number) {
        this.number = number;
    }

    static MemberPhase of(long number) {
        return Arrays.stream(values())
                .filter(phase -> phase.number == number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no phase " + number));
    }

    int number() {
        return number;
    }

    /// Returns whether the member is evacuating, evacuated or restoring; placement skips such
    /// members.
    public boolean inMaintenance() {
        return this == EVACUATED || this == EVACUATING || this == RESTORING;
    }
}
