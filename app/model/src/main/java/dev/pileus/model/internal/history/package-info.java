/// The history entries of the console's own work. Not API.
@NullMarked
package dev.pileus.model.internal.history;

import org.jspecify.annotations.NullMarked;
