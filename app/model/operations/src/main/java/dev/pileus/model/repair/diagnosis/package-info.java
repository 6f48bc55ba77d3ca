/// Finds out why members are down, also while the cluster cannot be read.
@NullMarked
package dev.pileus.model.repair.diagnosis;

import org.jspecify.annotations.NullMarked;
