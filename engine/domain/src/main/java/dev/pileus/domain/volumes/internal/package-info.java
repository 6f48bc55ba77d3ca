/// Reports the data on this member that the database does not know.
@NullMarked
package dev.pileus.domain.volumes.internal;

import org.jspecify.annotations.NullMarked;
