package dev.pileus.database.raft;

import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import java.util.OptionalLong;

/// The database status that a member reports to other members.
///
/// @param leads whether it is the ready leader and its membership is committed, thus authoritative
/// @param settled whether it runs in the role that its membership assigns
/// @param newestSchema the newest schema version that its program supports
/// @param applied the newest log index in its replica; -1 on a spare
record ReplicaStatus(
        boolean leads,
        boolean settled,
        OptionalLong leader,
        GroupConfiguration membership,
        int newestSchema,
        long applied) {
    /// Returns the log index that a lagging member must apply before it reads from its own replica
    /// again: the index of the reported membership, capped at the reporter's applied index.
    ///
    /// The cap avoids a deadlock. An unapplied membership entry needs a leader to be applied, but
    /// members that all wait for it cannot read the trust store, and so cannot authenticate each
    /// other to elect one.
    long catchUpIndex() {
        return Math.min(membership.index(), applied);
    }

    byte[] encode() {
        var out =
                new ByteWriter()
                        .flag(leads)
                        .flag(settled)
                        .number(SubmissionCodec.plain(leader))
                        .number(newestSchema);
        membership.encode(out);
        return out.number(applied).toBytes();
    }

    static ReplicaStatus decode(ByteReader in) {
        var leads = in.flag();
        var settled = in.flag();
        var leader = SubmissionCodec.optional(in.number());
        var newest = in.small();
        var membership = GroupConfiguration.decode(in);
        // Members of build 88053788 report no applied index. One that has a leader will apply its
        // membership; one without may never do so, and must not be waited for.
        var assumed = leader.isPresent() ? membership.index() : -1;
        var applied = in.hasMore() ? in.number() : assumed;
        return new ReplicaStatus(leads, settled, leader, membership, newest, applied);
    }
}
