package dev.pileus.client.remotes;

import dev.pileus.api.InstanceSource;
import java.util.Map;

/// A public image server, under the name that a stock client has for it.
///
/// @param protocol `simplestreams`, or `lxd` for the REST API, which Incus accepts too
/// @param certificate the pinned server certificate as PEM; empty if an authority vouches for it
/// @param project may be empty
public record ImageRemote(
        String name, String url, String protocol, String certificate, String project) {
    public static final String SIMPLESTREAMS = "simplestreams";

    public static ImageRemote simplestreams(String name, String url) {
        return new ImageRemote(name, url, SIMPLESTREAMS, "", "");
    }

    /// Returns the source of an instance for an alias or fingerprint on this server.
    public InstanceSource source(String alias) {
        return new InstanceSource(
                "image",
                alias,
                "",
                Map.of(),
                url,
                protocol,
                "",
                project,
                false,
                false,
                false,
                false,
                certificate,
                "");
    }
}
