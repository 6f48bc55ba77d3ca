/// What a member holds, and where each part of it comes back from.
@NullMarked
package dev.pileus.model.join.data;

import org.jspecify.annotations.NullMarked;
