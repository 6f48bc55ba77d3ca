/// Extends the search to the saved clusters that are not open.
@NullMarked
package dev.pileus.desktop.fleet.search;

import org.jspecify.annotations.NullMarked;
