/// Decides which members keep a database replica and which of them vote, without any I/O.
@NullMarked
package dev.pileus.domain.members.roles;

import org.jspecify.annotations.NullMarked;
