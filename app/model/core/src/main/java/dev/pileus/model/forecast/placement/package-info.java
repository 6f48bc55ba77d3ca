/// Predicts what a server does with one instance, and which member it chooses. A placement
/// scriptlet is run on the console's cached cluster state, as a server runs it on its database.
@NullMarked
package dev.pileus.model.forecast.placement;

import org.jspecify.annotations.NullMarked;
