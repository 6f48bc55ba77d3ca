/// Placement: selects the member for a new or migrating instance (contract 11.2, 15.2).
@NullMarked
package dev.pileus.domain.placement;

import org.jspecify.annotations.NullMarked;
