/// The registry of storage drivers and the parts that they share. Each driver is a package below.
@NullMarked
package dev.pileus.runtime.storage;

import org.jspecify.annotations.NullMarked;
