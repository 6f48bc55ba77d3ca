/// Warnings about conditions that need an administrator's attention (contract 18).
@NullMarked
package dev.pileus.domain.warnings;

import org.jspecify.annotations.NullMarked;
