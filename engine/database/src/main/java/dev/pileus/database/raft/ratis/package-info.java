/// Works around bugs and gaps in Apache Ratis 3.3.1, by replacing parts of it or through its
/// [PrivateFields]. Start with [TornTail] or [VoteResponder]. These further workarounds cannot be
/// separated from the replication logic and are in `dev.pileus.database.raft`:
///
/// - `GroupView.hasWrongConnections`: a leader keeps obsolete connections or closes needed ones
/// - `GroupView.fitsItsRole`: a voter that became a stand-by, or the reverse, keeps its old role
/// - `RoleChange.RoleSteps`: a member must not switch between voter and stand-by in one change
/// - `RoleChange.transferLeadership`, `takesOver`: a leader waits for a successor that has stopped
/// - `RaftNode.isLeaderless`: a stand-by does not notice that it has no leader
/// - `ReadIndex`: a partitioned leader returns stale data
/// - `Snapshots.latest`: the folder is read with every heartbeat
@NullMarked
package dev.pileus.database.raft.ratis;

import org.jspecify.annotations.NullMarked;
