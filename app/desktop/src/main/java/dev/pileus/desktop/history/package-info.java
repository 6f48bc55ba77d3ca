/// Shows a cluster's recorded history, and runs its recorder while the cluster is open.
@NullMarked
package dev.pileus.desktop.history;

import org.jspecify.annotations.NullMarked;
