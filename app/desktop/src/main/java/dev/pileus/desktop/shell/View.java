package dev.pileus.desktop.shell;

import dev.pileus.model.text.Phrase;
import javafx.beans.value.ObservableValue;
import org.kordamp.ikonli.Ikon;

/// A view of the main window, such as the map or the instance table, with its entry in the
/// navigation list.
///
/// @param badge the count beside the entry; may change at any time
public record View(
        Place place, Ikon icon, Phrase title, ObservableValue<CountBadge> badge, Content content) {
    /// Identifies a view. The navigation lists views in this order.
    public enum Place {
        MAP,
        MEMBERS,
        COMPARE,
        INSTANCES,
        IMAGES,
        STORAGE,
        NETWORKS,
        PROFILES,
        PROJECTS,
        GROUPS,
        ACLS,
        DATABASE,
        HEALTH,
        HISTORY,
        ROLLING,
        BACKUPS,
        CERTIFICATES,
        OPERATIONS,
        WARNINGS,
        SETTINGS;

        /// Returns the view in whose navigation entry this one is a tab; itself if it has an entry.
        Place parent() {
            return switch (this) {
                case COMPARE -> MEMBERS;
                case ACLS -> NETWORKS;
                case WARNINGS -> HEALTH;
                case OPERATIONS -> HISTORY;
                default -> this;
            };
        }

        /// Returns whether the navigation lists the view below the separator, among the views of
        /// cluster internals.
        boolean belowTheLine() {
            return compareTo(DATABASE) >= 0;
        }
    }
}
