/// The usage of instances and members over time, from the console's own readings or from a
/// Prometheus.
@NullMarked
package dev.pileus.model.internal.usage;

import org.jspecify.annotations.NullMarked;
