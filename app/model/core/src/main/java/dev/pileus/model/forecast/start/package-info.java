/// Predicts whether an instance can leave its member, and whether it starts and serves on a target.
/// Each hazard is found by a [StartCheck], and [StartForecast] runs them all.
@NullMarked
package dev.pileus.model.forecast.start;

import org.jspecify.annotations.NullMarked;
