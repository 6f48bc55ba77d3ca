/// Instances: their configuration, placement and lifecycle (contract 15).
@NullMarked
package dev.pileus.domain.instances;

import org.jspecify.annotations.NullMarked;
