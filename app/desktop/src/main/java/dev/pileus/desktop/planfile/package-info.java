/// Saves the plan of a dialog as a file, and opens such a file. [PlanFileActions] does both.
@NullMarked
package dev.pileus.desktop.planfile;

import org.jspecify.annotations.NullMarked;
