/// The routes of the REST API: each parses a request, calls one service and builds the response.
@NullMarked
package dev.pileus.server.http.routes;

import org.jspecify.annotations.NullMarked;
