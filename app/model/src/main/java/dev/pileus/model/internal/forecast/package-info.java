/// Evidence for verdicts and forecasts that the released types have no case for.
@NullMarked
package dev.pileus.model.internal.forecast;

import org.jspecify.annotations.NullMarked;
