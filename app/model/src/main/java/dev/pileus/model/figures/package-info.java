/// Measures what instances use, and describes the hosts of members.
@NullMarked
package dev.pileus.model.figures;

import org.jspecify.annotations.NullMarked;
