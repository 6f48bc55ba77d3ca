/// The `macvlan` network driver.
@NullMarked
package dev.pileus.runtime.network.macvlan;

import org.jspecify.annotations.NullMarked;
