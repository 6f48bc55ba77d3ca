/// Interactive access to instance consoles.
@NullMarked
package dev.pileus.domain.instances.console;

import org.jspecify.annotations.NullMarked;
