/// The inspector panel, which shows the properties and actions of the selected entity.
@NullMarked
package dev.pileus.desktop.inspector;

import org.jspecify.annotations.NullMarked;
