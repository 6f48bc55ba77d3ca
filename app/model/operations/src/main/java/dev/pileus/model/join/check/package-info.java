/// Compares a server with the cluster before it joins.
@NullMarked
package dev.pileus.model.join.check;

import org.jspecify.annotations.NullMarked;
