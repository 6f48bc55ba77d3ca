/// The state of instance supervision that the daemon's background tasks hold.
@NullMarked
package dev.pileus.domain.instances.lifecycle.internal;

import org.jspecify.annotations.NullMarked;
