/// The servers' warnings as the console lists them.
@NullMarked
package dev.pileus.model.warnings.internal;

import org.jspecify.annotations.NullMarked;
