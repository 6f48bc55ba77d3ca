/// Evacuation and restore of cluster members, and healing of offline ones (contract 11).
@NullMarked
package dev.pileus.domain.evacuation;

import org.jspecify.annotations.NullMarked;
