/// Reads the expected results of a plan back from the server. Knows no feature.
@NullMarked
package dev.pileus.model.change.readback;

import org.jspecify.annotations.NullMarked;
