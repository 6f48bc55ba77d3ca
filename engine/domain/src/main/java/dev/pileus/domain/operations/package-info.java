/// Background operations, which outlive their request, and token operations (contract 5).
@NullMarked
package dev.pileus.domain.operations;

import org.jspecify.annotations.NullMarked;
