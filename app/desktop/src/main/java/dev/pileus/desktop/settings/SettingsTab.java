package dev.pileus.desktop.settings;

import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.text.Phrase;
import java.util.Locale;

/// A tab of the cluster settings.
public enum SettingsTab {
    DATABASE,
    FAILURES,
    PLACEMENT,
    IMAGES,
    ACCESS,
    KEYS;

    /// Opens the cluster settings on this tab; does nothing while no cluster is open.
    public void show(Shell shell) {
        shell.actions().run(actionId());
    }

    String actionId() {
        return "settings.open." + word();
    }

    Phrase title() {
        return Phrase.of("settings.tab." + word());
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
