package dev.pileus.database.raft;

import dev.pileus.database.raft.Proposers.Submission;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;

/// The components that only a voter or stand-by has: the replica, the Raft server, and the read
/// index that it serves as leader.
final class LocalReplica implements AutoCloseable {
    private final Replica replica;
    private final RaftNode node;
    private final ReadIndex readIndex;
    private volatile boolean readable;
    private volatile long neededIndex = -1;

    LocalReplica(Replica replica, RaftNode node, ReadIndex readIndex, boolean readable) {
        this.replica = replica;
        this.node = node;
        this.readable = readable;
        this.readIndex = readIndex;
    }

    Replica replica() {
        return replica;
    }

    RaftNode node() {
        return node;
    }

    /// Returns whether the replica may serve reads. A new replica may not until it has caught up
    /// for the first time, nor may one that is known to lag, unless this member is the leader.
    boolean isReadable() {
        return readable && (replica.applied().index() >= neededIndex || node.view().leads());
    }

    /// Marks the replica as unreadable until it has applied the given log index.
    void lagsBehind(long index) {
        neededIndex = Math.max(neededIndex, index);
    }

    /// Returns the log index that a lagging replica must apply before it serves reads again: the
    /// highest given to [#lagsBehind].
    long neededIndex() {
        return neededIndex;
    }

    void becomeReadable() {
        readable = true;
    }

    Submission propose(byte[] entry, Duration timeout) {
        return node.view().leads()
                ? node.submit(entry, timeout)
                : new Submission.NotNow("this member does not lead", null);
    }

    /// Builds the read index request for the leader, with this replica's applied index and its
    /// latest Raft term.
    ReadRequest readRequest() {
        var applied = replica.applied().index();
        try {
            return new ReadRequest(applied, OptionalLong.of(node.newestTerm()));
        } catch (IOException e) {
            // Omits this member's term while its Raft server is being rebuilt; the leader then asks
            // other voters.
            return new ReadRequest(applied, OptionalLong.empty());
        }
    }

    /// Returns the log index that a read must wait for to see every write acknowledged so far.
    ///
    /// @param terms the voters' Raft terms that are known already, by member
    Submission readIndex(Map<Long, Long> terms, Duration timeout) {
        if (!node.view().leads()) {
            return new Submission.NotNow("this member does not lead", null);
        }
        if (node.view().isOnlyVoter()) {
            // Skips confirming leadership: with a single voter, no other member can have
            // acknowledged a write. Uses the last committed entry passed to the state machine,
            // since after a start some entries may still be queued.
            return new Submission.Done(node.view().lastHandedOver(), new byte[0]);
        }
        return readIndex.await(terms, timeout);
    }

    @Override
    public void close() {
        node.close();
        replica.close();
    }
}
