/// Extends the search to the saved clusters that are not open. [OtherClusters] finds their members,
/// instances and definitions by name.
@NullMarked
package dev.pileus.desktop.fleet.search;

import org.jspecify.annotations.NullMarked;
