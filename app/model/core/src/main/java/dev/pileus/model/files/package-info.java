/// Locks on the console's local files.
@NullMarked
package dev.pileus.model.files;

import org.jspecify.annotations.NullMarked;
