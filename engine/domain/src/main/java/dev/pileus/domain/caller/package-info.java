/// The identity and access level of a request's sender.
@NullMarked
package dev.pileus.domain.caller;

import org.jspecify.annotations.NullMarked;
