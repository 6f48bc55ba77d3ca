package dev.pileus.desktop.theme.internal;

import dev.pileus.base.internal.FileNames;
import javafx.stage.FileChooser;

/// Creates the platform's file dialogs.
public final class FileDialogs {
    private FileDialogs() {}

    /// Returns a dialog that suggests a name, which may come from a server: Windows would follow a
    /// path in it, and expand `%NAME%`.
    ///
    /// @param name empty for no suggestion
    public static FileChooser suggesting(String name) {
        var dialog = new FileChooser();
        if (!name.isEmpty()) {
            dialog.setInitialFileName(FileNames.portable(name.replace('%', '_')));
        }
        return dialog;
    }
}
