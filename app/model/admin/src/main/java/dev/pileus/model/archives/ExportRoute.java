package dev.pileus.model.archives;

import dev.pileus.api.Server;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;

/// The way to the member that packs a streamed export.
///
/// Incus 7.0 never ends an export that another member has forwarded to a client that is gone, and
/// an evacuation then waits for it until a daemon restarts. So the member is asked directly if
/// possible.
///
/// @param mayBreakOff false if the stream must be read to its end
public record ExportRoute(ServerApi server, boolean mayBreakOff) {
    /// Finds the way to a member; blocks.
    ///
    /// @param member empty on a standalone server
    /// @param entry what the server that `api` leads to says of itself
    public static ExportRoute to(String member, ServerApi api, Server entry) {
        if (member.isEmpty()
                || !entry.environment().serverClustered()
                || entry.environment().serverName().equals(member)
                || Capabilities.of(entry).archives().endsForwardedExports()) {
            return new ExportRoute(api, true);
        }
        var way = Reads.attempt(() -> ArchiveUpload.receiver(api, member)).orElse(api);
        return new ExportRoute(way, !way.equals(api));
    }
}
