package dev.pileus.desktop.shell;

import dev.pileus.model.text.Phrase;
import javafx.beans.value.ObservableValue;
import org.kordamp.ikonli.Ikon;

/// A view that the navigation offers.
///
/// @param badge may change at any time
public record View(
        Place place, Ikon icon, Phrase title, ObservableValue<CountBadge> badge, Content content) {
    /// Identifies a view. The navigation lists views in this order.
    public enum Place {
        MAP,
        MEMBERS,
        INSTANCES,
        IMAGES,
        STORAGE,
        NETWORKS,
        PROFILES,
        PROJECTS,
        GROUPS,
        DATABASE,
        HEALTH,
        HISTORY,
        ROLLING,
        CERTIFICATES,
        OPERATIONS,
        WARNINGS,
        SETTINGS;

        /// Returns whether the view is listed below the separator, among those on cluster
        /// internals.
        boolean belowTheLine() {
            return compareTo(DATABASE) >= 0;
        }
    }
}
