/// Shows the screen of a virtual machine, and forwards keyboard and mouse to it.
@NullMarked
package dev.pileus.desktop.screen.internal;

import org.jspecify.annotations.NullMarked;
