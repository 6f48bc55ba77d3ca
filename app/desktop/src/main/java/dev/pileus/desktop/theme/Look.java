package dev.pileus.desktop.theme;

import dev.pileus.base.PackagedText;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.model.text.Language;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import javafx.application.Application;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.Scene;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// The theme and fonts of all windows, which can change while the windows are open. FX thread only.
public final class Look {
    private final Workstation workstation;
    private final Fonts fonts;
    private final Map<Theme, Palette> palettes = new EnumMap<>(Theme.class);
    private final ReadOnlyObjectWrapper<Theme> theme;
    private final ReadOnlyObjectWrapper<Language> language;
    private final ReadOnlyObjectWrapper<Palette> palette;

    public Look(Theme theme, Language language) {
        this(theme, language, Workstation.current());
    }

    public Look(Theme theme, Language language, Workstation workstation) {
        this.workstation = workstation;
        this.fonts = new Fonts();
        this.theme = new ReadOnlyObjectWrapper<>(theme);
        this.language = new ReadOnlyObjectWrapper<>(language);
        this.palette = new ReadOnlyObjectWrapper<>(palette(theme));
        Application.setUserAgentStylesheet(theme.base());
    }

    /// Returns the system whose conventions the windows follow.
    public Workstation workstation() {
        return workstation;
    }

    /// Preloads the list of installed fonts and the icon font, so that the first window need not
    /// wait for them.
    public static void loadFonts() {
        Font.getFamilies();
        Icons.of(MaterialDesignC.CHECK);
    }

    public ReadOnlyObjectProperty<Theme> theme() {
        return theme.getReadOnlyProperty();
    }

    /// Returns the current theme's colours for code that paints on a canvas; such code must repaint
    /// when they change.
    public ReadOnlyObjectProperty<Palette> palette() {
        return palette.getReadOnlyProperty();
    }

    /// Switches all windows to a theme.
    public void show(Theme wanted) {
        Application.setUserAgentStylesheet(wanted.base());
        theme.set(wanted);
        palette.set(palette(wanted));
    }

    /// Switches to the fonts of a language. Each window updates its texts itself.
    public void show(Language wanted) {
        language.set(wanted);
    }

    /// Applies the style sheets to a scene, and updates them on changes until `owner` ends.
    public void dress(Scene scene, Lifetime owner) {
        Runnable redress = () -> scene.getStylesheets().setAll(sheets(theme.get(), language.get()));
        owner.follow(theme, _ -> redress.run());
        owner.follow(language, _ -> redress.run());
    }

    private List<String> sheets(Theme shown, Language spoken) {
        return List.of(external("/css/console.css"), external(shown.sheet()), fontSheet(spoken));
    }

    private String fontSheet(Language spoken) {
        var css =
                ".root { -fx-font-family: \"%s\"; } .mono { -fx-font-family: \"%s\"; }"
                        .formatted(fonts.text(spoken), fonts.mono());
        return "data:text/css;charset=utf-8,"
                + URLEncoder.encode(css, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String external(String resource) {
        return Objects.requireNonNull(Look.class.getResource(resource), resource).toExternalForm();
    }

    private Palette palette(Theme wanted) {
        return palettes.computeIfAbsent(wanted, Palette::of);
    }

    /// Picks the first installed font family of each list, since JavaFX CSS has no fallback lists.
    static final class Fonts {
        /// The font families for English text, in order of preference. Latin fonts only: a CJK font
        /// draws "…" at mid height.
        private static final List<String> TEXT =
                List.of(
                        "Inter",
                        "Noto Sans",
                        "Segoe UI",
                        "Open Sans",
                        "Liberation Sans",
                        "DejaVu Sans");

        /// The font families for Japanese text. They have the Japanese forms of Chinese characters,
        /// and the same weight for Latin and Japanese glyphs.
        private static final List<String> JAPANESE = List.of("Noto Sans CJK JP", "Noto Sans JP");

        private static final List<String> MONO = List.of("JetBrains Mono", "DejaVu Sans Mono");

        private final Set<String> installed;

        Fonts() {
            this(Set.copyOf(new HashSet<>(Font.getFamilies())));
        }

        Fonts(Set<String> installed) {
            this.installed = Set.copyOf(installed);
        }

        String text(Language language) {
            return switch (language) {
                case ENGLISH -> first(TEXT, "System");
                case JAPANESE -> first(JAPANESE, first(TEXT, "System"));
            };
        }

        String mono() {
            return first(MONO, "Monospaced");
        }

        private String first(List<String> families, String otherwise) {
            return families.stream().filter(installed::contains).findFirst().orElse(otherwise);
        }
    }

    /// The colours of a theme for code that paints on a canvas. They are parsed from the theme's
    /// style sheet, so that each colour is defined only once.
    public static final class Palette {
        private static final Pattern DEFINITION =
                Pattern.compile("(-pileus-[a-z-]+)\\s*:\\s*([^;]+);");

        private final Map<Swatch, Color> colours;

        private Palette(Map<Swatch, Color> colours) {
            this.colours = colours;
        }

        /// Parses the colour of every swatch from a theme's style sheet.
        ///
        /// @throws IllegalStateException if the style sheet lacks one of the colours
        public static Palette of(Theme theme) {
            var colours = new EnumMap<Swatch, Color>(Swatch.class);
            var values = definitions(theme.sheet());
            for (var swatch : Swatch.values()) {
                var value = values.get(swatch.lookup());
                if (value == null) {
                    throw new IllegalStateException(theme.sheet() + " lacks " + swatch.lookup());
                }
                colours.put(swatch, Color.web(value));
            }
            return new Palette(colours);
        }

        public Color colour(Swatch swatch) {
            return colours.getOrDefault(swatch, Color.TRANSPARENT);
        }

        private static Map<String, String> definitions(String resource) {
            var definitions = new HashMap<String, String>();
            var found = DEFINITION.matcher(PackagedText.read(Palette.class, resource));
            while (found.find()) {
                definitions.put(found.group(1), found.group(2).strip());
            }
            return definitions;
        }
    }
}
