/// Support for host commands that is not part of the released API.
@NullMarked
package dev.pileus.model.internal.repair;

import org.jspecify.annotations.NullMarked;
