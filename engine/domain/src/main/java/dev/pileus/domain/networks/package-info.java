/// Networks: definitions, two-phase creation, and the host's unmanaged interfaces (contract 14).
@NullMarked
package dev.pileus.domain.networks;

import org.jspecify.annotations.NullMarked;
