/// Types that released signatures name, and that therefore cannot move. Takes no new types.
@NullMarked
package dev.pileus.model.rolling.internal;

import org.jspecify.annotations.NullMarked;
