/// The plans that change members and cluster groups, or move instances between members.
@NullMarked
package dev.pileus.model.members;

import org.jspecify.annotations.NullMarked;
