package dev.pileus.model.spice.internal;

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
}
