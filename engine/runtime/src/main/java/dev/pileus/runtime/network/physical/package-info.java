/// The `physical` network driver.
@NullMarked
package dev.pileus.runtime.network.physical;

import org.jspecify.annotations.NullMarked;
