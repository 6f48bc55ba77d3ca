/// The `dir` storage driver: pools, volumes and snapshots are plain directories.
@NullMarked
package dev.pileus.runtime.storage.dir;

import org.jspecify.annotations.NullMarked;
