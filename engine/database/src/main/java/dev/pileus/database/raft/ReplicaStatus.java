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
    /// Returns the log index up to which another member must catch up to know this member's
    /// membership, capped at this member's applied index. Without a leader, no replica reaches a
    /// membership entry that is logged but not applied; if all members waited for it, none could
    /// check a peer's certificate, and none would be elected.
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
        // Falls back to the membership's index: release 88053788 does not send the applied index.
        var applied = in.hasMore() ? in.number() : membership.index();
        return new ReplicaStatus(leads, settled, leader, membership, newest, applied);
    }
}
