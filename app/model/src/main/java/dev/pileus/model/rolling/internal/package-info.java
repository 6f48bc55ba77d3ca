/// The parts of rolling maintenance that only the console itself uses. Not API.
@NullMarked
package dev.pileus.model.rolling.internal;

import org.jspecify.annotations.NullMarked;
