/// Copies of instances between separate servers.
@NullMarked
package dev.pileus.client.internal.migration;

import org.jspecify.annotations.NullMarked;
