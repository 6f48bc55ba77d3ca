/// Shared access to the host: reading kernel files, and running programs and child JVMs.
@NullMarked
package dev.pileus.runtime;

import org.jspecify.annotations.NullMarked;
