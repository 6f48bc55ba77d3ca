/// Runs evacuation and restore plans, and reports their progress and results.
@NullMarked
package dev.pileus.model.members.maintenance;

import org.jspecify.annotations.NullMarked;
