/// Carries the calls of a `CloudHost` over TLS or a unix socket. Decides nothing about trust.
@NullMarked
package dev.pileus.cloud.wire;

import org.jspecify.annotations.NullMarked;
