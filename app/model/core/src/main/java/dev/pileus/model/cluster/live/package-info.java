@NullMarked
package dev.pileus.model.cluster.live;

import org.jspecify.annotations.NullMarked;
