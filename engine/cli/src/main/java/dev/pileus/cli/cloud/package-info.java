/// Builds a cluster from bare servers in a terminal, by questions or from a preseed.
@NullMarked
package dev.pileus.cli.cloud;

import org.jspecify.annotations.NullMarked;
