/// Recognizes a cluster that MicroCloud manages, and says which changes need its own commands.
@NullMarked
package dev.pileus.model.internal.microcloud;

import org.jspecify.annotations.NullMarked;
