/// The `btrfs` storage driver: a subvolume for each volume and snapshot.
@NullMarked
package dev.pileus.runtime.storage.btrfs;

import org.jspecify.annotations.NullMarked;
