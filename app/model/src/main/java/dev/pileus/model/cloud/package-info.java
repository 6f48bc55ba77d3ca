/// What the console shows and decides while it builds a cluster from servers nearby: the search,
/// the choices, their review and the progress of the build.
@NullMarked
package dev.pileus.model.cloud;

import org.jspecify.annotations.NullMarked;
