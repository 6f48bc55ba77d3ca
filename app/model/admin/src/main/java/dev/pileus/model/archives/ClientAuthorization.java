package dev.pileus.model.archives;

import java.util.List;
import java.util.Map;

/// The server keys that can deny a trusted certificate what the trust store grants it. Older Incus
/// asks its scriptlet about every client; newer Incus has a route for each class of clients.
public final class ClientAuthorization {
    private static final List<String> KEYS =
            List.of(
                    "authorization.client.default",
                    "authorization.client.tls",
                    "authorization.client.tls-restricted",
                    "authorization.scriptlet");

    private ClientAuthorization() {}

    /// Returns those that a server has set, except for routes that deny nothing more.
    public static List<String> limitingKeys(Map<String, String> config) {
        return KEYS.stream()
                .filter(key -> !List.of("", "allow", "tls").contains(config.getOrDefault(key, "")))
                .toList();
    }
}
