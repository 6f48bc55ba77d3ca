/// Describes a rolling maintenance in words, for the window and the command line alike.
@NullMarked
package dev.pileus.model.rolling.report;

import org.jspecify.annotations.NullMarked;
