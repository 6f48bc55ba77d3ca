/// Opens the text and graphical consoles of instances, and relays the graphical one to an external
/// viewer. Start with [InstanceConsole].
@NullMarked
package dev.pileus.model.instances.console;

import org.jspecify.annotations.NullMarked;
