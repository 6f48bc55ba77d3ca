/// Forwards, load balancers and peers of networks, and whether their ports lead anywhere.
@NullMarked
package dev.pileus.model.internal.network;

import org.jspecify.annotations.NullMarked;
