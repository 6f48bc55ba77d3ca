/// Reads the expected results of a plan back from the server. Knows no feature. Not API.
@NullMarked
package dev.pileus.model.internal.readback;

import org.jspecify.annotations.NullMarked;
