/// Puts instances into a rule that keeps them apart, and takes them out.
@NullMarked
package dev.pileus.model.internal.apart.edit;

import org.jspecify.annotations.NullMarked;
