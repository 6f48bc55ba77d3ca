/// Warns of hosts and containers that lack AppArmor or seccomp. [Confinement] reports what a host
/// provides, and [ConfinementWarnings] keeps the warnings open.
@NullMarked
package dev.pileus.domain.confinement;

import org.jspecify.annotations.NullMarked;
