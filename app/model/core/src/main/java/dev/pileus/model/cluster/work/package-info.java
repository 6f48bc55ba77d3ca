/// The records by which consoles see each other's work in a cluster. A [WorkClaim] says what a job
/// touches, and decides which jobs conflict. A [WorkRecord] adds the console, the time and the
/// reason, and is stored in the cluster.
@NullMarked
package dev.pileus.model.cluster.work;

import org.jspecify.annotations.NullMarked;
