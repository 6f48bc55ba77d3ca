package dev.pileus.model.settings;

import dev.pileus.api.Flags;
import dev.pileus.api.Server;
import dev.pileus.client.ServerApi;
import dev.pileus.model.server.Capabilities;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Knows how servers report their keys: without those that have their default value, with `true` or
/// `false` for any boolean, and on LXD 5.0 with `true` for a secret.
final class SettingSpelling {
    private static final Set<String> OFF = Set.of("false", "0", "no", "off");

    private SettingSpelling() {}

    /// Reads a member's keys, and spells each value as it was sent if it means the same; blocks.
    static Map<String, String> read(ServerApi api, String member, Map<String, String> sent) {
        var server = api.server().get(member).value();
        var values = new HashMap<>(server.config());
        sent.forEach((key, value) -> {
            var stored = values.getOrDefault(key, "");
            if (!value.equals(stored)
                    && !key.startsWith("user.")
                    && isSame(key, value, stored, () -> described(api, server, key))) {
                values.put(key, value);
            }
        });
        return values;
    }

    private static boolean isSame(
            String key, String sent, String stored, Supplier<String> described) {
        if (SecretValues.isMasked(key, stored)) {
            return !sent.isEmpty();
        }
        var usual =
                ServerKeys.defaultOf(key).isEmpty() ? described.get() : ServerKeys.defaultOf(key);
        return normalized(sent.isEmpty() ? usual : sent)
                .equals(normalized(stored.isEmpty() ? usual : stored));
    }

    /// Returns the default in the server's metadata; empty if there is none.
    private static String described(ServerApi api, Server server, String key) {
        return SettingCatalog.of(api.server().configKeys(server), Capabilities.of(server))
                .find(key)
                .map(SettingKey::defaultText)
                .orElse("");
    }

    private static String normalized(String value) {
        if (Flags.isOn(value)) {
            return "true";
        }
        return OFF.contains(value.toLowerCase(Locale.ROOT)) ? "" : value;
    }
}
