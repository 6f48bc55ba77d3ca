/// Measures the resource usage of instances, and describes the software and hardware of members.
@NullMarked
package dev.pileus.model.cluster.figures;

import org.jspecify.annotations.NullMarked;
