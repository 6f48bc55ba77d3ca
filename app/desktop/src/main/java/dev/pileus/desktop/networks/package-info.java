/// A network's page, and the forms for its forwards, load balancers and peers.
@NullMarked
package dev.pileus.desktop.networks;

import org.jspecify.annotations.NullMarked;
