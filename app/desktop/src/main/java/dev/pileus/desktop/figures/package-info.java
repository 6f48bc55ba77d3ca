/// Shows the usage of instances as charts, and the hosts of members.
@NullMarked
package dev.pileus.desktop.figures;

import org.jspecify.annotations.NullMarked;
