/// Runs an administrator's SQL on the databases of a running member.
@NullMarked
package dev.pileus.server.sql;

import org.jspecify.annotations.NullMarked;
