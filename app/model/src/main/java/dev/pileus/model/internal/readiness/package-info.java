/// Commands that run inside an instance, and the one that tells whether its service is ready.
@NullMarked
package dev.pileus.model.internal.readiness;

import org.jspecify.annotations.NullMarked;
