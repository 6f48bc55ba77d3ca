/// Volumes whose names are labels on datasets or logical volumes; the base of the drivers `zfs` and
/// `lvm`.
@NullMarked
package dev.pileus.runtime.storage.labels;

import org.jspecify.annotations.NullMarked;
