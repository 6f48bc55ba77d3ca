/// Checks a placement scriptlet, and tries it on the cluster's data before it is saved.
@NullMarked
package dev.pileus.model.settings.placement;

import org.jspecify.annotations.NullMarked;
