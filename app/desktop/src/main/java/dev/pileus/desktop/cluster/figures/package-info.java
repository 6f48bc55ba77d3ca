/// Shows the resource usage of instances and members as charts, and the software and hardware of
/// members. Start with [FigureTabs], which connects them to the window, and [UsageChart].
@NullMarked
package dev.pileus.desktop.cluster.figures;

import org.jspecify.annotations.NullMarked;
