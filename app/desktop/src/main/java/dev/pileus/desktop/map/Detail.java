package dev.pileus.desktop.map;

/// The level of detail at which a card is drawn, which depends on the zoom.
enum Detail {
    /// The highest level of detail, at which the card also shows the address, groups and instance
    /// names.
    FULL,
    /// The level of detail that shows name, state, database role, instances and load, in a font
    /// size that stays readable.
    MEDIUM,
    /// The level of detail that shows only name, state and role badges, in a larger font.
    COMPACT,
    /// The lowest level of detail: the member is a coloured dot on a canvas, with no card node.
    MARK;

    private static final double FULL_FROM = 0.72;
    private static final double MEDIUM_FROM = 0.48;
    private static final double COMPACT_FROM = 0.24;

    static Detail at(double zoom) {
        if (zoom >= FULL_FROM) {
            return FULL;
        }
        if (zoom >= MEDIUM_FROM) {
            return MEDIUM;
        }
        return zoom >= COMPACT_FROM ? COMPACT : MARK;
    }
}
