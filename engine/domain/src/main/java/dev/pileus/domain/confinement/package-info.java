/// Warnings about hosts and containers that lack AppArmor or seccomp.
@NullMarked
package dev.pileus.domain.confinement;

import org.jspecify.annotations.NullMarked;
