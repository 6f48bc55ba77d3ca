@NullMarked
package dev.pileus.domain.copies;

import org.jspecify.annotations.NullMarked;
