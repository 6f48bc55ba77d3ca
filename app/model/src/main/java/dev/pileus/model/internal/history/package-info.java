/// The history entries of the console's own work.
@NullMarked
package dev.pileus.model.internal.history;

import org.jspecify.annotations.NullMarked;
