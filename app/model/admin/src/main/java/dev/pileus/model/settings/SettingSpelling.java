package dev.pileus.model.settings;

import dev.pileus.api.Flags;
import dev.pileus.api.Server;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.server.Capabilities;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Knows how servers report their keys: without those that have their default value, with `true` or
/// `false` for any boolean, and on LXD 5.0 with `true` for a secret.
final class SettingSpelling {
    private static final Set<String> OFF = Set.of("false", "0", "no", "off");

    /// Further defaults of LXD 5.0, which has no metadata.
    private static final Map<String, String> UNDESCRIBED =
            Map.of(
                    "network.ovn.northbound_connection",
                    "unix:/var/run/ovn/ovnnb_db.sock",
                    "candid.expiry",
                    "3600");

    private SettingSpelling() {}

    /// Unsets a switch that is on by default by turning it on: LXD 5.0 reads an empty value as
    /// `false`, and so would leave it off.
    static String toSend(SettingChange change) {
        return change.after().isEmpty() && ServerKeys.defaultOf(change.key()).equals("true")
                ? "true"
                : change.after();
    }

    /// Returns a server's keys, with each value spelled as it was sent if it means the same. May
    /// read the metadata.
    static Map<String, String> asSent(ServerApi api, Server server, Map<String, String> sent) {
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
        var catalog = SettingCatalog.of(api.server().configKeys(server), Capabilities.of(server));
        return catalog.described()
                ? catalog.find(key).map(SettingKey::defaultText).orElse("")
                : UNDESCRIBED.getOrDefault(key, "");
    }

    private static String normalized(String value) {
        if (Flags.isOn(value)) {
            return "true";
        }
        return OFF.contains(value.toLowerCase(Locale.ROOT)) ? "" : value;
    }
}
