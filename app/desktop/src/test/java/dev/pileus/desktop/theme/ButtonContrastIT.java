package dev.pileus.desktop.theme;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Look.Palette;
import dev.pileus.model.text.Language;
import java.util.ArrayList;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The title of each kind of button can be read in each state: WCAG 2 level AA asks for 4.5.
@ExtendWith(Desktop.class)
class ButtonContrastIT {
    /// Style classes; a leading colon marks a pseudo-class.
    private static final List<String> KINDS =
            List.of(
                    "button",
                    ":default",
                    "accent",
                    "dangerous",
                    "dangerous accent",
                    "dangerous :default",
                    "link",
                    "link dangerous",
                    "plain",
                    "tool",
                    "pill tone-neutral",
                    "pill tone-accent",
                    "pill tone-ok",
                    "pill tone-caution",
                    "pill tone-danger");

    private static final List<String> STATES =
            List.of(
                    "button",
                    ":hover",
                    ":focused",
                    ":focused :focus-visible",
                    ":hover :focused",
                    ":hover :armed",
                    ":hover :focused :armed");

    @ParameterizedTest
    @EnumSource
    void titlesCanBeRead(Theme theme) {
        var faint = new ArrayList<String>();
        Desktop.act(() -> {
            var buttons = new VBox();
            for (var kind : KINDS) {
                STATES.forEach(state -> buttons.getChildren().add(button(kind + " " + state)));
            }
            try (var lifetime = new Lifetime()) {
                new Look(theme, Language.ENGLISH).dress(new Scene(buttons), lifetime);
                buttons.applyCss();
                for (var node : buttons.getChildren()) {
                    var button = (Button) node;
                    double contrast = contrast(button, Palette.of(theme).colour(Swatch.SURFACE));
                    if (contrast < 4.5) {
                        faint.add("%s: %.2f".formatted(button.getText(), contrast));
                    }
                }
            }
        });
        assertThat(faint).isEmpty();
    }

    private static Button button(String selector) {
        var button = new Button(selector);
        for (var name : selector.split(" ", -1)) {
            if (name.startsWith(":")) {
                button.pseudoClassStateChanged(PseudoClass.getPseudoClass(name.substring(1)), true);
            } else {
                button.getStyleClass().add(name);
            }
        }
        return button;
    }

    private static double contrast(Button button, Color surface) {
        var ground = surface;
        for (var layer : button.getBackground().getFills()) {
            ground = over(ground, (Color) layer.getFill());
        }
        var text = over(ground, (Color) button.getTextFill());
        return ContrastTest.contrast(
                surface.interpolate(text, button.getOpacity()),
                surface.interpolate(ground, button.getOpacity()));
    }

    private static Color over(Color below, Color above) {
        var opaque = Color.color(above.getRed(), above.getGreen(), above.getBlue());
        return below.interpolate(opaque, above.getOpacity());
    }
}
