/// The one path from a request to a guarded plan. Knows no feature.
@NullMarked
package dev.pileus.model.internal.planning;

import org.jspecify.annotations.NullMarked;
