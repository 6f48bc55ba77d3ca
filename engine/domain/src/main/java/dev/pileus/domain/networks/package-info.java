/// Manages networks with their two-phase creation, forwards and warnings, and lists the host's
/// unmanaged interfaces (contract 14). Start with [NetworksService], and with [NetworkHost], which
/// keeps this member's host in line through a [NetworkDriver] for each type.
@NullMarked
package dev.pileus.domain.networks;

import org.jspecify.annotations.NullMarked;
