package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import java.util.List;
import java.util.Map;

/// Reads the tags of instances. Each is a key `user.tag.NAME` with the value `true`, so that the
/// tags of profiles add up and the stock clients can filter by them.
public final class Tags {
    public static final String VALUE = "true";
    private static final String PREFIX = "user.tag.";

    private Tags() {}

    public static String key(String tag) {
        return PREFIX + tag;
    }

    /// Returns whether a text can be a key's last part and one word of a filter.
    public static boolean isName(String text) {
        return text.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}_.-]{0,62}");
    }

    /// Returns an instance's tags, also those of its profiles, sorted.
    public static List<String> of(Instance instance) {
        return in(instance.expandedConfig());
    }

    public static List<String> in(Map<String, String> config) {
        return config.entrySet().stream()
                .filter(one -> one.getKey().startsWith(PREFIX) && one.getValue().equals(VALUE))
                .map(one -> one.getKey().substring(PREFIX.length()))
                .sorted()
                .toList();
    }

    /// Returns whether the instance has a tag itself, and not only from a profile.
    public static boolean isOwn(Instance instance, String tag) {
        return VALUE.equals(instance.config().get(key(tag)));
    }
}
