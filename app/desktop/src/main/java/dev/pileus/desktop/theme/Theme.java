package dev.pileus.desktop.theme;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.application.ColorScheme;

/// The two themes: AtlantaFX Primer, overlaid with the colours of `css/light.css` or
/// `css/dark.css`.
public enum Theme {
    LIGHT(new PrimerLight()),
    DARK(new PrimerDark());

    private final String base;
    private final String sheet;

    Theme(atlantafx.base.theme.Theme base) {
        this.base = base.getUserAgentStylesheet();
        this.sheet = "/css/" + code() + ".css";
    }

    /// Returns the name in lower case: `light` or `dark`.
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Theme other() {
        return this == LIGHT ? DARK : LIGHT;
    }

    public static Optional<Theme> of(String code) {
        return Stream.of(values()).filter(theme -> theme.code().equals(code)).findFirst();
    }

    /// Returns the theme that matches the operating system's colour scheme.
    public static Theme following(ColorScheme scheme) {
        return scheme == ColorScheme.DARK ? DARK : LIGHT;
    }

    String base() {
        return base;
    }

    /// Returns the resource path of the style sheet with this theme's colours.
    String sheet() {
        return sheet;
    }
}
