/// Tests of the `bridge` network driver.
@NullMarked
package dev.pileus.runtime.network.bridge;

import org.jspecify.annotations.NullMarked;
