/// What the rules that keep replicas apart mean for launches, moves and failures.
@NullMarked
package dev.pileus.model.instances.apart;

import org.jspecify.annotations.NullMarked;
