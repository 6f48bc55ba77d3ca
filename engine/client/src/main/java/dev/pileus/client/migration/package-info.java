/// Copies of instances between separate servers.
@NullMarked
package dev.pileus.client.migration;

import org.jspecify.annotations.NullMarked;
