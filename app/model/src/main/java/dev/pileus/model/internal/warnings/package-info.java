/// The servers' warnings as the console lists them.
@NullMarked
package dev.pileus.model.internal.warnings;

import org.jspecify.annotations.NullMarked;
