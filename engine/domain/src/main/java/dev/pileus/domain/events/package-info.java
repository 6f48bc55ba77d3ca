/// Publishes events to listeners on this member and, through event streams, on other members.
@NullMarked
package dev.pileus.domain.events;

import org.jspecify.annotations.NullMarked;
