/// Estimates that the health checks share with other features. Not API.
@NullMarked
package dev.pileus.model.health.internal;

import org.jspecify.annotations.NullMarked;
