package dev.pileus.model.instances.spice;

import java.time.Duration;
import java.util.Set;

/// One key, pressed and released while exactly these modifiers are down; all are [ScanCodes].
public record Keystroke(int key, Set<Integer> modifiers) {
    public static final Keystroke CTRL_ALT_DEL =
            of(ScanCodes.DELETE, ScanCodes.CONTROL, ScanCodes.ALT);

    public Keystroke {
        modifiers = Set.copyOf(modifiers);
    }

    public static Keystroke of(int key, Integer... modifiers) {
        return new Keystroke(key, Set.of(modifiers));
    }

    /// Returns how long to wait before the next keystroke of a text. A PS/2 keyboard buffers 16
    /// bytes and drops the rest; the key and each modifier take three or more.
    public Duration pause() {
        return Duration.ofMillis(40).multipliedBy(1L + modifiers.size());
    }
}
