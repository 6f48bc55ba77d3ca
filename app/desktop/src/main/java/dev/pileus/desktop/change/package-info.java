/// Planned changes: the dialog that shows a change for confirmation, and its execution and outcome.
@NullMarked
package dev.pileus.desktop.change;

import org.jspecify.annotations.NullMarked;
