/// Shows the resource usage of instances as charts, and the software and hardware of members.
@NullMarked
package dev.pileus.desktop.cluster.figures;

import org.jspecify.annotations.NullMarked;
