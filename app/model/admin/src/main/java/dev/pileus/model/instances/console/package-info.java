/// The text and graphical consoles of instances, and the relay for an external viewer.
@NullMarked
package dev.pileus.model.instances.console;

import org.jspecify.annotations.NullMarked;
