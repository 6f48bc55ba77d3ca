/// The command palette: finds objects, views and actions as the user types.
@NullMarked
package dev.pileus.desktop.search;

import org.jspecify.annotations.NullMarked;
