package dev.pileus.database.raft;

import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.wire.ChannelClients;
import dev.pileus.database.raft.wire.RequestKind;
import dev.pileus.database.raft.wire.WireException;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;

/// Sends the requests between members that are not Ratis RPCs. Each carries the group id, so that a
/// member of the old group is refused after the others have formed a new one.
final class RaftCalls {
    private final ChannelClients links;
    private final UUID group;

    RaftCalls(ChannelClients links, UUID group) {
        this.links = links;
        this.group = group;
    }

    ByteReader call(long member, RequestKind kind, byte[] content, Duration timeout)
            throws IOException {
        var request =
                new ByteWriter()
                        .eight(group.getMostSignificantBits())
                        .eight(group.getLeastSignificantBits())
                        .bytes(content)
                        .toBytes();
        return new ByteReader(
                links.call(member, ChannelClients.Lane.CALLS, kind, request, timeout));
    }

    /// Checks the group id of an incoming request and returns its payload.
    byte[] open(byte[] request) throws WireException {
        var in = new ByteReader(request);
        var theirs = new UUID(in.eight(), in.eight());
        if (!theirs.equals(group)) {
            throw new WireException(
                    "this member's database is %s, the call is for %s".formatted(group, theirs));
        }
        return in.bytes();
    }
}
