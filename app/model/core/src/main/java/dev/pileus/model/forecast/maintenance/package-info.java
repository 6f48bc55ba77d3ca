/// Types that released signatures name, and that therefore cannot move. Takes no new types.
@NullMarked
package dev.pileus.model.forecast.maintenance;

import org.jspecify.annotations.NullMarked;
