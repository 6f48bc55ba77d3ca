/// Shows the screen of a virtual machine, and forwards keyboard and mouse to it. Start with
/// [ScreenPane].
@NullMarked
package dev.pileus.desktop.instances.screen;

import org.jspecify.annotations.NullMarked;
