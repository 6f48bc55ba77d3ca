/// Changes to existing instances and their snapshots, and their supervision and recovery.
@NullMarked
package dev.pileus.domain.instances.lifecycle;

import org.jspecify.annotations.NullMarked;
