/// Shows why members are down, and offers the ways out.
@NullMarked
package dev.pileus.desktop.repair.outage;

import org.jspecify.annotations.NullMarked;
