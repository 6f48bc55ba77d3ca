/// Plans changes of the warnings that servers have recorded.
@NullMarked
package dev.pileus.model.definitions.warnings;

import org.jspecify.annotations.NullMarked;
