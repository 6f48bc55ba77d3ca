/// Warnings about hosts and containers that lack AppArmor or seccomp.
@NullMarked
package dev.pileus.domain.confinement.internal;

import org.jspecify.annotations.NullMarked;
