/// Lets the user mark a cluster with its purpose, such as production, or as read-only, which
/// decides how the console guards changes. [MarkActions] offers those actions, and shows the mark.
@NullMarked
package dev.pileus.desktop.connections.marks;

import org.jspecify.annotations.NullMarked;
