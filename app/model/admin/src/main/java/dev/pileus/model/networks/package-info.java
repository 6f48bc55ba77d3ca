/// Forwards, load balancers and peers of networks, and whether their ports lead anywhere.
@NullMarked
package dev.pileus.model.networks;

import org.jspecify.annotations.NullMarked;
