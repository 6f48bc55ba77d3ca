/// Offers the actions on the warnings that servers have recorded. [WarningActions] acknowledges and
/// deletes the selected ones.
@NullMarked
package dev.pileus.desktop.definitions.warnings;

import org.jspecify.annotations.NullMarked;
