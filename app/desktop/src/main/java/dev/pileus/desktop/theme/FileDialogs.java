package dev.pileus.desktop.theme;

import dev.pileus.base.FileNames;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;

/// Creates the platform's file dialogs.
public final class FileDialogs {
    private FileDialogs() {}

    /// Returns a dialog for existing files.
    ///
    /// @param title the text of the button that opens it
    public static FileChooser files(String title) {
        var dialog = new FileChooser();
        dialog.setTitle(withoutEllipsis(title));
        return dialog;
    }

    /// Returns a dialog for a folder.
    public static DirectoryChooser folder(String title) {
        var dialog = new DirectoryChooser();
        dialog.setTitle(withoutEllipsis(title));
        return dialog;
    }

    private static String withoutEllipsis(String title) {
        return title.replace("…", "");
    }

    /// Returns a dialog that suggests a name, which may come from a server: Windows would follow a
    /// path in it, and expand `%NAME%`.
    ///
    /// @param name empty for no suggestion
    public static FileChooser suggesting(String title, String name) {
        var dialog = files(title);
        if (!name.isEmpty()) {
            dialog.setInitialFileName(FileNames.portable(name.replace('%', '_')));
        }
        return dialog;
    }
}
