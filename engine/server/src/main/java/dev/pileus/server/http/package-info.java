/// The HTTP layer: listeners, routing, authentication, the response envelope and error responses.
/// Routes see neither Jetty nor sockets.
@NullMarked
package dev.pileus.server.http;

import org.jspecify.annotations.NullMarked;
