/// Simulates a placement scriptlet on the console's cached cluster state, as a server runs it on
/// its database.
@NullMarked
package dev.pileus.model.forecast.scriptlet;

import org.jspecify.annotations.NullMarked;
