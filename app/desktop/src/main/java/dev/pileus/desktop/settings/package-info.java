/// Shows and edits the cluster's settings, and the clients that have access to it. Start with
/// [ClusterSettingsView], and with [SettingsEditor], which holds the unsaved edits. The subpackage
/// `certificates` replaces the cluster certificate, and `placement` edits the placement scriptlet
/// and the rules that keep instances apart.
@NullMarked
package dev.pileus.desktop.settings;

import org.jspecify.annotations.NullMarked;
