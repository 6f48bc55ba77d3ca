@NullMarked
package dev.pileus.model.instances.move;

import org.jspecify.annotations.NullMarked;
