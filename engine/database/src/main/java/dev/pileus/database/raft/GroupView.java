package dev.pileus.database.raft;

import dev.pileus.database.DatabaseException;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;

/// A live view of the Raft group as the local Ratis server knows it. Most methods return an empty
/// value or false while the server has no division for the group.
record GroupView(RaftPeerId self, CheckedSupplier<RaftServer.Division, IOException> division) {
    boolean leads() {
        try {
            var info = division.get().getInfo();
            return info.isLeader() && info.isLeaderReady();
        } catch (IOException e) {
            return false;
        }
    }

    /// Returns this member's state as leader; empty unless it is the leader and ready.
    Optional<Leadership> leadership() {
        try {
            var present = division.get();
            var term = present.getInfo().getCurrentTerm();
            // Reads the term again after checking leadership: terms only increase, so an unchanged
            // term is the one in which this member was leader.
            if (!leads() || present.getInfo().getCurrentTerm() != term) {
                return Optional.empty();
            }
            var configuration = present.getRaftConf();
            return Optional.of(
                    new Leadership(
                            term,
                            committed(present.getRaftLog()),
                            members(configuration.getCurrentPeers()),
                            members(configuration.getPreviousPeers())));
        } catch (IOException | IllegalStateException closed) {
            return Optional.empty();
        }
    }

    /// Returns the commit index, less the final entries that only record a commit index. Followers
    /// learn of their commit late, and a read need not wait for them.
    private static long committed(RaftLog log) {
        var index = log.getLastCommittedIndex();
        while (index > log.getStartIndex() && isMetadata(log.getEntries(index, index + 1))) {
            index--;
        }
        return index;
    }

    private static boolean isMetadata(LogEntryHeader @Nullable [] entries) {
        return entries != null
                && entries.length == 1
                && entries[0].getLogEntryBodyCase() == LogEntryBodyCase.METADATAENTRY;
    }

    private static Set<Long> members(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> member(peer.getId())).collect(Collectors.toSet());
    }

    /// Returns the id of the presumed leader, if one is known.
    OptionalLong leader() {
        try {
            var leader = division.get().getInfo().getLeaderId();
            return leader == null ? OptionalLong.empty() : OptionalLong.of(member(leader));
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    /// Returns the latest membership known to this member, which may be uncommitted.
    GroupConfiguration membership() {
        try {
            var configuration = division.get().getRaftConf();
            var roles = new TreeMap<Long, RaftRole>();
            for (var peer : configuration.getCurrentPeers(RaftPeerRole.LISTENER)) {
                roles.put(member(peer.getId()), RaftRole.STANDBY);
            }
            for (var peer : configuration.getCurrentPeers(RaftPeerRole.FOLLOWER)) {
                roles.put(member(peer.getId()), RaftRole.VOTER);
            }
            return new GroupConfiguration(configuration.getLogEntryIndex(), roles);
        } catch (IOException e) {
            return GroupConfiguration.NONE;
        }
    }

    /// Returns whether the membership is committed and not in transition, so no leader can undo it.
    boolean isMembershipSettled() {
        try {
            var present = division.get();
            var configuration = present.getRaftConf();
            return configuration.getPreviousPeers().isEmpty()
                    && configuration.getLogEntryIndex()
                            <= present.getRaftLog().getLastCommittedIndex();
        } catch (IOException e) {
            return false;
        }
    }

    /// Returns whether this member is the leader and its number of follower connections does not
    /// match the membership. Ratis 3.3.1 keeps the connection to a removed member if the leader was
    /// elected during a membership change, and cannot open a second one to that member. It also
    /// closes the connections to all stand-bys when a change fails.
    boolean hasWrongConnections() {
        try {
            var connections = division.get().getInfo().getFollowerNextIndices();
            return connections != null && connections.length != membership().roles().size() - 1;
        } catch (IOException e) {
            return false;
        }
    }

    /// Returns the last index of this member's log, or of the preceding snapshot if it is empty.
    long lastLogged() throws IOException {
        return division.get().getRaftLog().getNextIndex() - 1;
    }

    /// Returns the position of this member's last write, committed or not. Ratis' own entries are
    /// skipped; if the log holds no write, returns the last applied position.
    DatabaseOrigin position(UUID group) {
        try {
            var log = division.get().getRaftLog();
            for (var i = log.getNextIndex() - 1; i >= log.getStartIndex(); i--) {
                var entry = log.get(i);
                if (entry != null && entry.hasStateMachineLogEntry()) {
                    return new DatabaseOrigin(group, entry.getTerm(), i);
                }
            }
            var last = division.get().getStateMachine().getLastAppliedTermIndex();
            return new DatabaseOrigin(group, last.getTerm(), last.getIndex());
        } catch (IOException e) {
            throw new DatabaseException("cannot read the log: " + e.getMessage(), e);
        }
    }

    /// Returns the index of the last committed entry passed to the state machine. The entry may
    /// still be queued for the replica.
    long lastHandedOver() {
        try {
            return division.get().getStateMachine().getLastAppliedTermIndex().getIndex();
        } catch (IOException e) {
            return RaftLog.INVALID_LOG_INDEX;
        }
    }

    /// Returns whether the Ratis division is running. Ratis closes it when it learns that the
    /// member was removed.
    boolean isAlive() {
        try {
            return division.get().getInfo().isAlive();
        } catch (IOException e) {
            return false;
        }
    }

    /// Returns whether this member is the only voter and no membership change is in progress.
    boolean isOnlyVoter() {
        try {
            var configuration = division.get().getRaftConf();
            return configuration.getPreviousPeers().isEmpty()
                    && configuration.getCurrentPeers().stream()
                            .map(RaftPeer::getId)
                            .toList()
                            .equals(List.of(self));
        } catch (IOException e) {
            return false;
        }
    }

    /// Returns whether Ratis runs in the role that the membership assigns. Ratis 3.3.1 leaves a
    /// voter that became a stand-by (or the reverse) in its old role; without a leader it then
    /// starts an election and shuts down.
    boolean fitsItsRole() {
        try {
            var wanted = membership().role(member(self));
            return wanted == RaftRole.SPARE || isListener() == (wanted == RaftRole.STANDBY);
        } catch (IOException e) {
            return true;
        }
    }

    /// Returns whether Ratis runs as a listener, that is, as a stand-by without a vote.
    boolean listens() {
        try {
            return isListener();
        } catch (IOException e) {
            return false;
        }
    }

    private boolean isListener() throws IOException {
        return division.get().getInfo().getCurrentRole() == RaftPeerRole.LISTENER;
    }

    private static long member(RaftPeerId id) {
        return Long.parseLong(id.toString());
    }

    /// The leader's term, commit index and voters at one instant.
    ///
    /// @param committed the index of the last committed entry that a read must see
    /// @param present the voters of the current membership
    /// @param previous the voters before the membership change in progress; otherwise empty
    record Leadership(long term, long committed, Set<Long> present, Set<Long> previous) {
        Leadership {
            present = Set.copyOf(present);
            previous = Set.copyOf(previous);
        }

        Set<Long> voters() {
            var all = new HashSet<>(present);
            all.addAll(previous);
            return all;
        }

        boolean isMajority(Set<Long> members) {
            return isMajority(members, present)
                    && (previous.isEmpty() || isMajority(members, previous));
        }

        private static boolean isMajority(Set<Long> members, Set<Long> of) {
            return 2 * of.stream().filter(members::contains).count() > of.size();
        }
    }
}
