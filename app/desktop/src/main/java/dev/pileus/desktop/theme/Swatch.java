package dev.pileus.desktop.theme;

import java.util.Locale;

/// Semantic colour names. In style sheets `ACCENT_SUBTLE` is `-pileus-accent-subtle`; the values
/// are defined only in `css/light.css` and `css/dark.css`.
public enum Swatch {
    /// The window's background.
    CANVAS,
    /// The background of bars, panes and cards.
    SURFACE,
    /// The background of areas that hold cards.
    LANE,
    /// The background of small labels (pills and chips) and of the tracks of bars.
    CHIP,
    BORDER,
    /// The colour of normal text.
    INK,
    /// The colour of secondary text.
    MUTED,
    ACCENT,
    /// The background of selected items.
    ACCENT_SUBTLE,
    /// The colour of text on an accent-coloured background.
    ON_ACCENT,
    OK,
    OK_SUBTLE,
    /// The colour of a running instance's status dot.
    RUNNING,
    /// The colour of a stopped instance's status dot.
    IDLE,
    CAUTION,
    CAUTION_SUBTLE,
    DANGER,
    DANGER_SUBTLE,
    /// The colour of text on a danger-coloured background.
    ON_DANGER,
    LEADER,
    LEADER_SUBTLE,
    /// The colour of member roles other than database roles, such as `event-hub`.
    HUB,
    /// The overlay that dims the window while a dialog is open.
    SCRIM,
    SHADOW;

    /// Returns the name of the looked-up colour in style sheets.
    public String lookup() {
        return "-pileus-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
