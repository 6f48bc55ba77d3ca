/// Offers the actions on the warnings that servers have recorded.
@NullMarked
package dev.pileus.desktop.definitions.warnings;

import org.jspecify.annotations.NullMarked;
