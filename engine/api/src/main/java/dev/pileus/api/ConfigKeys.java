package dev.pileus.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/// `GET /1.0/metadata/configuration`: all configuration keys that a server supports, with their
/// documentation.
///
/// @param configs by entity, such as `storage_zfs` (Incus) or `storage-zfs` (LXD), then by group
public record ConfigKeys(Map<String, Map<String, Group>> configs) {
    public static final ConfigKeys NONE = new ConfigKeys(Map.of());

    public ConfigKeys {
        configs = Absent.map(configs);
    }

    /// A group of configuration keys within one entity of the server's configuration metadata.
    ///
    /// @param keys each map has one entry: the key's name and its documentation
    public record Group(List<Map<String, Key>> keys) {
        public Group {
            keys = Absent.list(keys);
        }
    }

    /// The documentation of one configuration key.
    ///
    /// @param type `string`, `bool`, `integer`, …; may be empty
    /// @param scope `local` when it differs per member, else `global` or empty
    /// @param liveUpdate whether a change applies to a running instance, in the server's words
    /// @param condition where the key applies, in the server's words
    public record Key(
            String type,
            String scope,
            @JsonProperty("shortdesc") String summary,
            @JsonProperty("default") String defaultValue,
            @JsonProperty("defaultdesc") String defaultText,
            @JsonProperty("liveupdate") String liveUpdate,
            String condition) {
        public Key {
            type = Absent.text(type);
            scope = Absent.text(scope);
            summary = Absent.text(summary);
            defaultValue = Absent.text(defaultValue);
            defaultText = Absent.text(defaultText);
            liveUpdate = Absent.text(liveUpdate);
            condition = Absent.text(condition);
        }
    }
}
