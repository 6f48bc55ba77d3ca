/// Ranges of IDs, and the keys of Incus that this server lacks.
@NullMarked
package dev.pileus.domain.options.internal;

import org.jspecify.annotations.NullMarked;
