/// A network's page, and the forms for its forwards, load balancers and peers.
@NullMarked
package dev.pileus.desktop.network.internal;

import org.jspecify.annotations.NullMarked;
