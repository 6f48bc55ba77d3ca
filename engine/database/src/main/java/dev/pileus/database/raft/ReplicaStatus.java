package dev.pileus.database.raft;

import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import java.util.OptionalLong;

/// The database status that a member reports to other members.
///
/// @param leads whether it is the ready leader and its membership is committed, thus authoritative
/// @param settled whether it runs in the role that its membership assigns
/// @param newestSchema the newest schema version that its program supports
record ReplicaStatus(
        boolean leads,
        boolean settled,
        OptionalLong leader,
        GroupConfiguration membership,
        int newestSchema) {
    byte[] encode() {
        var out =
                new ByteWriter()
                        .flag(leads)
                        .flag(settled)
                        .number(SubmissionCodec.plain(leader))
                        .number(newestSchema);
        membership.encode(out);
        return out.toBytes();
    }

    static ReplicaStatus decode(ByteReader in) {
        var leads = in.flag();
        var settled = in.flag();
        var leader = SubmissionCodec.optional(in.number());
        var newest = in.small();
        return new ReplicaStatus(leads, settled, leader, GroupConfiguration.decode(in), newest);
    }
}
