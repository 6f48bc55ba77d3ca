/// The `zfs` storage driver.
@NullMarked
package dev.pileus.runtime.storage.zfs;

import org.jspecify.annotations.NullMarked;
