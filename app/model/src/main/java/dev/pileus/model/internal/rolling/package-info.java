/// The parts of rolling maintenance that only the console itself uses.
@NullMarked
package dev.pileus.model.internal.rolling;

import org.jspecify.annotations.NullMarked;
