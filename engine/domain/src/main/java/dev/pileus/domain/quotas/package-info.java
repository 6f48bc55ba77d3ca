/// Warns of disk sizes that their pool cannot enforce. [SizeWarnings] keeps a warning open for each
/// such pool.
@NullMarked
package dev.pileus.domain.quotas;

import org.jspecify.annotations.NullMarked;
