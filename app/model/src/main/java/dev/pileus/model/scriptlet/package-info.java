/// Runs a placement scriptlet over a cluster image, as a server runs it over its database.
@NullMarked
package dev.pileus.model.scriptlet;

import org.jspecify.annotations.NullMarked;
