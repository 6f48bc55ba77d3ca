/// Stores connection settings and opens connections: resolves the address, verifies the server
/// certificate, and establishes trust.
@NullMarked
package dev.pileus.model.connections;

import org.jspecify.annotations.NullMarked;
