/// The connections that this member opens to other servers for copies.
@NullMarked
package dev.pileus.server.copies;

import org.jspecify.annotations.NullMarked;
