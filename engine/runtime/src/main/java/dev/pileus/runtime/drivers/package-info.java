/// The registries of storage and network drivers. No driver depends on this package.
@NullMarked
package dev.pileus.runtime.drivers;

import org.jspecify.annotations.NullMarked;
