/// Copies of instances and custom volumes between separate servers or clusters of this engine.
@NullMarked
package dev.pileus.domain.copies;

import org.jspecify.annotations.NullMarked;
