/// `sql`: runs queries and updates on the databases of a running member.
@NullMarked
package dev.pileus.cli.sql;

import org.jspecify.annotations.NullMarked;
