/// Tells the user of new trouble while the window is in the background. Start with [Alerts], which
/// merges what the features raise into few desktop notifications.
@NullMarked
package dev.pileus.desktop.alerts;

import org.jspecify.annotations.NullMarked;
