package dev.pileus.desktop.theme;

import java.util.Locale;

/// Semantic colour names. In style sheets `ACCENT_SUBTLE` is `-pileus-accent-subtle`; the values
/// are defined only in `css/light.css` and `css/dark.css`.
public enum Swatch {
    /// The window's background.
    CANVAS,
    /// Bars, panes and cards.
    SURFACE,
    /// Areas that hold cards.
    LANE,
    /// Pills, tracks of bars, chips.
    CHIP,
    BORDER,
    /// Text.
    INK,
    /// Secondary text.
    MUTED,
    ACCENT,
    /// The background of selected items.
    ACCENT_SUBTLE,
    /// Text on the accent colour.
    ON_ACCENT,
    OK,
    OK_SUBTLE,
    /// A running instance's dot.
    RUNNING,
    /// A stopped instance's dot.
    IDLE,
    CAUTION,
    CAUTION_SUBTLE,
    DANGER,
    DANGER_SUBTLE,
    /// Text on the danger colour.
    ON_DANGER,
    LEADER,
    LEADER_SUBTLE,
    /// Member roles other than database roles, such as `event-hub`.
    HUB,
    /// The overlay that dims the window while a dialog is open.
    SCRIM,
    SHADOW;

    /// Returns the name of the looked-up colour in style sheets.
    public String lookup() {
        return "-pileus-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
