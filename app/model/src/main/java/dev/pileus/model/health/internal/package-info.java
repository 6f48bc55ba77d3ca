/// Types that released signatures name, and that therefore cannot move. Takes no new types.
@NullMarked
package dev.pileus.model.health.internal;

import org.jspecify.annotations.NullMarked;
