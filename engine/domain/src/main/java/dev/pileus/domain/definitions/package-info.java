/// The two-phase creation shared by storage pools and networks: they are first defined on every
/// member, with member-specific keys, and then created on all members in a step that can be
/// repeated (contract 13.2, 14).
@NullMarked
package dev.pileus.domain.definitions;

import org.jspecify.annotations.NullMarked;
