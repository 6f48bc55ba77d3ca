/// Provides the usage of instances and members over time, from the console's own readings or from a
/// Prometheus. Start with [UsageHistory] and [PrometheusClient].
@NullMarked
package dev.pileus.model.history.usage;

import org.jspecify.annotations.NullMarked;
