/// Shows the properties, tabs and actions of the selected entity in the inspector panel. Start with
/// [Inspector], and with [PageBook], which opens the page for each entity.
@NullMarked
package dev.pileus.desktop.inspector;

import org.jspecify.annotations.NullMarked;
