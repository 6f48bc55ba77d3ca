package dev.pileus.desktop.theme;

import dev.pileus.model.text.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import javafx.fxml.FXMLLoader;
import javafx.scene.Parent;
import org.kordamp.ikonli.javafx.FontIcon;

/// The console's FXML files. The caller creates the controller and passes it in, so that
/// controllers can use constructor injection.
public enum Screens {
    ACTIVITY_PANE,
    CONNECT_SAVED,
    FLEET_LIST,
    HEALTH_VIEW,
    INSPECTOR_INSTANCE,
    INSPECTOR_MEMBER,

    INSPECTOR_PLAIN,
    MAP_VIEW,
    PLAN_DIALOG,
    SHELL_FRAME,
    SHELL_NAVIGATION,
    SHELL_PROBLEM,
    SHELL_TOP_BAR,
    SHELL_WELCOME,
    VIEWS_TABLE,
    WIZARD_FRAME;

    /// Loads the FXML file with the given controller.
    ///
    /// @param controller an instance of the controller class that the file names
    /// @throws UncheckedIOException if the file cannot be loaded
    public Parent open(Messages messages, Object controller) {
        var loader = new FXMLLoader(Screens.class.getResource(resource()), messages.bundle());
        loader.setControllerFactory(type -> type.cast(controller));
        try {
            Parent root = loader.load();
            for (var named : loader.getNamespace().values()) {
                if (named instanceof FontIcon icon) {
                    Icons.setFont(icon);
                }
            }
            return root;
        } catch (IOException broken) {
            throw new UncheckedIOException(resource(), broken);
        }
    }

    /// Returns the resource path of the FXML file, e.g. `/fxml/shell/top-bar.fxml` for
    /// `SHELL_TOP_BAR`.
    String resource() {
        var words = name().toLowerCase(Locale.ROOT).split("_", 2);
        return "/fxml/" + words[0] + "/" + words[1].replace('_', '-') + ".fxml";
    }
}
