package dev.pileus.database.raft;

import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import java.util.Map;
import java.util.OptionalLong;

/// The payload of a request for the read index.
///
/// @param applied the last log index that the sender has applied; negative without a replica
/// @param term the sender's term, read after the read began, which saves the leader from asking for
///   it. Earlier versions neither send nor read it
record ReadRequest(long applied, OptionalLong term) {
    static ReadRequest decode(byte[] content) {
        var in = new ByteReader(content);
        return new ReadRequest(
                in.number(), in.hasMore() ? OptionalLong.of(in.number()) : OptionalLong.empty());
    }

    byte[] encode() {
        var out = new ByteWriter().number(applied);
        term.ifPresent(out::number);
        return out.toBytes();
    }

    /// Returns the sender's Raft term as a map keyed by its member id; empty if the request carries
    /// no term.
    Map<Long, Long> terms(long sender) {
        return term.isPresent() ? Map.of(sender, term.getAsLong()) : Map.of();
    }
}
