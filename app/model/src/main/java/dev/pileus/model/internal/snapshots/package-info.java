/// Restoring snapshots on pools that go back only to the newest one.
@NullMarked
package dev.pileus.model.internal.snapshots;

import org.jspecify.annotations.NullMarked;
