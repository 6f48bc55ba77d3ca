/// The plans that bring members back through their hosts, while the API may be down.
@NullMarked
package dev.pileus.model.repair.wayout;

import org.jspecify.annotations.NullMarked;
