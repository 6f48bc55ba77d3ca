/// The steps of a join, and the journal from which they resume.
@NullMarked
package dev.pileus.model.join.run;

import org.jspecify.annotations.NullMarked;
