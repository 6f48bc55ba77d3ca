package dev.pileus.domain.config;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.database.TableCache;
import dev.pileus.domain.config.ServerConfigKeys.ConfigKey;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Caches the values of one `config` table until they change, since they are read constantly, even
/// while the database has no leader. Thread-safe.
public final class ConfigValues {
    private final Database database;
    private final TableCache<Map<String, String>> values;

    public ConfigValues(Database database) {
        this.database = database;
        this.values =
                new TableCache<>(
                        database,
                        Set.of("config"),
                        reader -> Map.copyOf(ConfigRepository.all(reader)));
    }

    /// Returns the keys that are set, with secrets as hashes.
    Map<String, String> stored() {
        return values.get();
    }

    /// Invalidates the cache after this member's own write, without waiting for the notification.
    void changed() {
        values.refresh();
    }

    /// Returns the value of a key, or its default if it is not set.
    public String value(String key) {
        var initial = ServerConfigKeys.find(key).map(ConfigKey::initial).orElse("");
        return stored().getOrDefault(key, initial);
    }

    /// Returns the effective value of a key for a project.
    ///
    /// @param own the project's configuration, which takes precedence
    public String value(Map<String, String> own, String key) {
        return own.getOrDefault(key, value(key));
    }

    /// Returns a config key's effective value for a project as an integer, clamped to the `int`
    /// range.
    public int number(Map<String, String> own, String key) {
        return number(Long.parseLong(value(own, key)));
    }

    /// Returns a config key's value as an integer, clamped to the `int` range, since Incus and LXD
    /// accept larger values.
    public int number(String key) {
        return number(Long.parseLong(value(key)));
    }

    private static int number(long value) {
        return Math.clamp(value, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    Database database() {
        return database;
    }

    /// The SQL of the replicated and the local `config` table, which have the same columns.
    static final class ConfigRepository {
        private ConfigRepository() {}

        static Map<String, String> all(Reader reader) {
            var values = new TreeMap<String, String>();
            reader.select("SELECT key, value FROM config").stream()
                    .forEach(row -> values.put(row.text("key"), row.text("value")));
            return values;
        }

        /// Returns the batch that turns the first set of values into the second.
        static Batch change(Map<String, String> from, Map<String, String> to) {
            var batch = Batch.builder();
            for (var key : from.keySet()) {
                if (!to.containsKey(key)) {
                    batch.one("DELETE FROM config WHERE key = ?", key);
                }
            }
            to.forEach((key, value) -> {
                if (!from.containsKey(key)) {
                    batch.run("INSERT INTO config (key, value) VALUES (?, ?)", key, value);
                } else if (!value.equals(from.get(key))) {
                    batch.one(
                            "UPDATE config SET value = ? WHERE key = ? AND value = ?",
                            value,
                            key,
                            from.get(key));
                }
            });
            return batch.build();
        }
    }
}
