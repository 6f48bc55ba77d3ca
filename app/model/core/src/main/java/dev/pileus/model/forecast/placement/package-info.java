/// Predicts what a server does with one instance, and which member it chooses. A placement
/// scriptlet is run on the cluster image, as a server runs it on its database. Start with
/// [ActionRule] for the action, and with [PlacementForecast] and [ScriptedPlacement] for the
/// member.
@NullMarked
package dev.pileus.model.forecast.placement;

import org.jspecify.annotations.NullMarked;
