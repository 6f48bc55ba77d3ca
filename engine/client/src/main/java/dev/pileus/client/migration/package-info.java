/// Copies instances between separate servers of one product. [MigrationApi] starts the two ends of
/// a copy, and [MigrationRelay] passes their messages on.
@NullMarked
package dev.pileus.client.migration;

import org.jspecify.annotations.NullMarked;
