/// Edits and simulates the placement scriptlet in the cluster settings, and offers the actions that
/// keep instances apart. Start with [ScriptletEditor] for the scriptlet, and with [ApartActions]
/// for the rules.
@NullMarked
package dev.pileus.desktop.settings.placement;

import org.jspecify.annotations.NullMarked;
