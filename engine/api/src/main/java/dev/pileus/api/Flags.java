package dev.pileus.api;

import java.util.Locale;
import java.util.Set;

/// Parses boolean configuration values as Incus and LXD do.
public final class Flags {
    private static final Set<String> ON = Set.of("true", "1", "yes", "on");

    private Flags() {}

    /// Returns true for `true`, `1`, `yes` and `on`, ignoring case. Does not validate the value.
    public static boolean isOn(String value) {
        return ON.contains(value.toLowerCase(Locale.ROOT));
    }
}
