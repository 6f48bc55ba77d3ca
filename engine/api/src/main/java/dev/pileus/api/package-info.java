/// The request and response types of the REST API of Incus, LXD and our engine. No I/O.
@NullMarked
package dev.pileus.api;

import org.jspecify.annotations.NullMarked;
