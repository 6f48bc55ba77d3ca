/// Turns a standalone server into the first member of a new cluster. [FormationActions] offers
/// that, and [FormationWorkflow] is its form.
@NullMarked
package dev.pileus.desktop.join.formation;

import org.jspecify.annotations.NullMarked;
