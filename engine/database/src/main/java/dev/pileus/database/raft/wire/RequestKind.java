package dev.pileus.database.raft.wire;

import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The types of requests between members. The first four are Ratis' own RPCs.
public enum RequestKind {
    REQUEST_VOTE(1),
    START_ELECTION(2),
    APPEND_ENTRIES(3),
    INSTALL_SNAPSHOT(4),
    /// Submits a log entry to the leader.
    PROPOSE(5),
    /// Asks the leader for the log index that a read of the latest state must wait for.
    READ_INDEX(6),
    /// Runs one select on the receiver's replica.
    QUERY(7),
    /// Polls for the tables changed since a log index.
    CHANGES(8),
    /// Requests the receiver's view of the leader and membership, and its newest schema version.
    STATUS(9),
    /// Asks the new leader to complete a role change.
    ASSIGN(10),
    /// Makes the receiver start a replica, before the leader adds it to the group.
    START_REPLICA(11),
    /// Makes the receiver delete its replica, after it was removed from the group.
    STOP_REPLICA(12),
    /// Requests the receiver's current term, to confirm leadership for a read index.
    TERM(13),
    /// Runs a batch on a temporary copy of the receiver's replica, to check that it terminates.
    REHEARSE(14);

    private static final Map<Integer, RequestKind> BY_CODE =
            Arrays.stream(values())
                    .collect(Collectors.toMap(RequestKind::code, Function.identity()));

    /// The code on the wire; must never be reused for another request type.
    private final int code;

    RequestKind(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    static RequestKind of(int code) throws WireException {
        var request = BY_CODE.get(code);
        if (request == null) {
            throw new WireException("another member asks for something unknown: " + code);
        }
        return request;
    }
}
