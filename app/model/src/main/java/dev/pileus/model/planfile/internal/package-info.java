/// The entry points of plan files for the window and the command line.
@NullMarked
package dev.pileus.model.planfile.internal;

import org.jspecify.annotations.NullMarked;
