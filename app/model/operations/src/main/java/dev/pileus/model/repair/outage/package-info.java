/// What the console shows of a cluster that cannot be read.
@NullMarked
package dev.pileus.model.repair.outage;

import org.jspecify.annotations.NullMarked;
