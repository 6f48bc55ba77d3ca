/// Finds objects, views and actions for the command palette while the user types. Start with
/// [Search], which merges the hits of the sources that features add.
@NullMarked
package dev.pileus.desktop.search;

import org.jspecify.annotations.NullMarked;
