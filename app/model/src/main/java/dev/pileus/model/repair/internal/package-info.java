/// Support for host commands that is not part of the released API.
@NullMarked
package dev.pileus.model.repair.internal;

import org.jspecify.annotations.NullMarked;
