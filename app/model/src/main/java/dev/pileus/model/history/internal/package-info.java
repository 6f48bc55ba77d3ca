/// The history entries of the console's own work. Not API.
@NullMarked
package dev.pileus.model.history.internal;

import org.jspecify.annotations.NullMarked;
