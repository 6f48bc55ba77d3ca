/// Messaging between cluster members: one interface that all features use.
@NullMarked
package dev.pileus.domain.peers;

import org.jspecify.annotations.NullMarked;
