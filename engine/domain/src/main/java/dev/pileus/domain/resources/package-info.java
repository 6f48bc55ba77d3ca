/// The hardware and the load of members' hosts (contract 9.5, 18).
@NullMarked
package dev.pileus.domain.resources;

import org.jspecify.annotations.NullMarked;
