/// The parts that storage drivers share. Each driver is a package below.
@NullMarked
package dev.pileus.runtime.storage;

import org.jspecify.annotations.NullMarked;
