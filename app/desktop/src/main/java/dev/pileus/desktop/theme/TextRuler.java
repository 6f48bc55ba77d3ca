package dev.pileus.desktop.theme;

import dev.pileus.model.text.Language;
import java.util.Map;
import javafx.geometry.Bounds;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/// Measures texts in the fonts of a table, before any cell shows them. FX thread only.
public final class TextRuler {
    private static final double CELL_SIZE = 12.5;
    private static final double HEADING_SIZE = 11;

    private final Text text = new Text();
    private final Map<Style, Font> fonts;

    /// The kinds of text in a table.
    public enum Style {
        PLAIN,
        BOLD,
        CODE,
        HEADING
    }

    public TextRuler(Language language) {
        var installed = new Look.Fonts();
        var family = installed.text(language);
        fonts =
                Map.of(
                        Style.PLAIN, Font.font(family, CELL_SIZE),
                        Style.BOLD, Font.font(family, FontWeight.BOLD, CELL_SIZE),
                        Style.CODE, Font.font(installed.mono(), CELL_SIZE),
                        Style.HEADING, Font.font(family, FontWeight.BOLD, HEADING_SIZE));
    }

    /// Returns the width of a text on one line, in whole pixels.
    public double width(String words, Style style) {
        return Math.ceil(bounds(words, style, 0).getWidth());
    }

    /// Returns the height of a text that is wrapped at a width, in whole pixels.
    public double height(String words, Style style, double width) {
        return Math.ceil(bounds(words, style, width).getHeight());
    }

    private Bounds bounds(String words, Style style, double wrapping) {
        text.setFont(fonts.get(style));
        text.setWrappingWidth(wrapping);
        text.setText(words);
        return text.getLayoutBounds();
    }
}
