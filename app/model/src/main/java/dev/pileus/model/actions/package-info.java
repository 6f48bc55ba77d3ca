/// Runs evacuation and restore plans, and reports their progress and results.
@NullMarked
package dev.pileus.model.actions;

import org.jspecify.annotations.NullMarked;
