/// Reads the hardware resources and load of a Linux host from `/proc` and `/sys`.
@NullMarked
package dev.pileus.runtime.resources;

import org.jspecify.annotations.NullMarked;
