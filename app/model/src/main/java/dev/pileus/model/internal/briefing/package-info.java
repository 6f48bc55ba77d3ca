/// Turns plans and their results into briefings, for the window and the command line.
@NullMarked
package dev.pileus.model.internal.briefing;

import org.jspecify.annotations.NullMarked;
