/// The `lvm` storage driver, which uses thin volumes.
@NullMarked
package dev.pileus.runtime.storage.lvm;

import org.jspecify.annotations.NullMarked;
