/// Plans of members, beyond the released ones.
@NullMarked
package dev.pileus.model.internal.members;

import org.jspecify.annotations.NullMarked;
