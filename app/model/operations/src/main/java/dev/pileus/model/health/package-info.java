/// Checks a cluster's health: findings with evidence and a remedy, what could not be checked, mutes
/// and spare capacity. Start at `HealthChecks`.
@NullMarked
package dev.pileus.model.health;

import org.jspecify.annotations.NullMarked;
