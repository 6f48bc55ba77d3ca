/// Limits on what a restricted caller may make the host do.
@NullMarked
package dev.pileus.domain.caller.internal;

import org.jspecify.annotations.NullMarked;
