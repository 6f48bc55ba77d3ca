package dev.pileus.model.cluster.state;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.server.LocalKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// A member's `/1.0` with the cluster's keys. A member of LXD 5.0 reports the keys that it had
/// before its join, until it restarts or a key changes, so the oldest member is asked instead.
///
/// @param known false if the oldest member could not be asked, and the keys may be wrong
public record ClusterKeys(Server server, boolean known) {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    /// What an image of such a cluster records of its last reading.
    public record Observed(boolean known) {}

    /// Reads a member's information; blocks.
    ///
    /// @param member empty for the one that handles the request
    public static ClusterKeys read(ServerApi api, String member) {
        return complete(api, api.server().get(member).value());
    }

    /// Corrects a member's answer; sends requests only to a cluster of LXD 5.0.
    public static ClusterKeys complete(ServerApi api, Server own) {
        if (!Capabilities.of(own).cluster().mayMissClusterKeys()) {
            return new ClusterKeys(own, true);
        }
        var brief =
                api.only(api.firstEndpoint())
                        .within(new Timeouts(ANSWER_LIMIT, ANSWER_LIMIT, ANSWER_LIMIT));
        try {
            // Members are listed in the order of their joins.
            return brief.members().list().stream()
                    .findFirst()
                    .map(oldest -> from(oldest, brief, own))
                    .orElse(new ClusterKeys(own, false));
        } catch (ClientException _) {
            return new ClusterKeys(own, false);
        }
    }

    private static ClusterKeys from(ClusterMember oldest, ServerApi api, Server own) {
        boolean isOwn = oldest.serverName().equals(own.environment().serverName());
        if (isOwn || oldest.condition() == MemberStatus.OFFLINE) {
            return new ClusterKeys(own, isOwn);
        }
        var keys = keys(api.server().get(oldest.serverName()).value(), false);
        // Once the founder is removed, the oldest member can be the one that lacks the keys.
        if (keys.isEmpty()) {
            return new ClusterKeys(own, true);
        }
        keys.putAll(keys(own, true));
        return new ClusterKeys(own.withConfig(keys), true);
    }

    private static Map<String, String> keys(Server server, boolean local) {
        var keys = new HashMap<>(server.config());
        keys.keySet().removeIf(key -> LocalKeys.contains(key) != local);
        return keys;
    }

    /// Returns whether the cluster-wide keys in an image can be relied on.
    public static boolean areKnownIn(ClusterImage image) {
        return !image.capabilities().cluster().mayMissClusterKeys()
                || image.observations().get(Observed.class).map(Observed::known).orElse(true);
    }
}
