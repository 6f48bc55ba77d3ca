/// Shows the Health view, its badge in the navigation and its label in the top bar. Start with
/// [HealthWiring], which connects them to an open cluster, and [HealthView].
@NullMarked
package dev.pileus.desktop.health;

import org.jspecify.annotations.NullMarked;
