package dev.pileus.model.archives.twins;

import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.InstanceKey;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Turns off the autostart of an instance that must not start unattended, such as a copy, a twin or
/// either side of a move. The mark is `1:VALUE`, with the instance's own former `boot.autostart`,
/// which is empty if it had none. Holding twice keeps the first value.
public final class AutostartHold {
    public static final String KEY = "user.pileus.autostart";
    public static final String AUTOSTART = "boot.autostart";
    public static final Set<String> KEYS = Set.of(KEY, AUTOSTART);

    private static final String VERSION = "1:";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private AutostartHold() {}

    public static boolean isHeld(Map<String, String> config) {
        return config.getOrDefault(KEY, "").startsWith(VERSION)
                && "false".equals(config.get(AUTOSTART));
    }

    public static Map<String, String> held(Map<String, String> config) {
        var result = released(config);
        result.put(KEY, VERSION + result.getOrDefault(AUTOSTART, ""));
        result.put(AUTOSTART, "false");
        return result;
    }

    public static Map<String, String> released(Map<String, String> config) {
        var result = new TreeMap<>(config);
        if (isHeld(config)) {
            result.put(AUTOSTART, config.getOrDefault(KEY, VERSION).substring(VERSION.length()));
            result.remove(AUTOSTART, "");
        }
        result.remove(KEY);
        return result;
    }

    /// Holds or releases an instance; blocks.
    public static void apply(
            StepContext context, InstanceKey key, UnaryOperator<Map<String, String>> change) {
        var server = context.server();
        var now = server.instances().get(key.project(), key.name());
        var config = change.apply(now.value().config());
        if (!config.equals(now.value().config())) {
            var update = now.value().writable().withConfig(config);
            context.finish(
                    server.instances().update(key.project(), key.name(), update, now.etag()),
                    TIMEOUT);
        }
    }
}
