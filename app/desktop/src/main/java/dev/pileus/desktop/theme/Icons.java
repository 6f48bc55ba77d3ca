package dev.pileus.desktop.theme;

import javafx.scene.text.Font;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;

/// Gives icons their font before they are styled. Ikonli sets it by a style, but a button measures
/// its graphic earlier; JavaFX would then open every installed font in search of the glyph.
public final class Icons {
    private static final String FAMILY = "Material Design Icons";

    private Icons() {}

    /// Creates an icon.
    public static FontIcon of(Ikon code) {
        var icon = new FontIcon(code);
        setFont(icon);
        return icon;
    }

    /// Sets the icon font on an icon that was not created by [#of]. The FXML loading code calls
    /// this only for icons that have an `fx:id`.
    public static void setFont(FontIcon icon) {
        icon.setFont(Font.font(FAMILY, icon.getIconSize()));
    }
}
