/// Records a cluster's lifecycle events with their requestors, and the changes that the console
/// detects itself, while it is connected. Servers keep no such record.
@NullMarked
package dev.pileus.model.history;

import org.jspecify.annotations.NullMarked;
