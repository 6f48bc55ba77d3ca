/// Locks on the console's local files.
@NullMarked
package dev.pileus.model.internal.files;

import org.jspecify.annotations.NullMarked;
