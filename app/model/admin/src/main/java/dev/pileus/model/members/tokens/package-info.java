@NullMarked
package dev.pileus.model.members.tokens;

import org.jspecify.annotations.NullMarked;
