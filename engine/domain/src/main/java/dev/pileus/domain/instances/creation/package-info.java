/// Creates and rebuilds instances from images, other instances and imported files.
@NullMarked
package dev.pileus.domain.instances.creation;

import org.jspecify.annotations.NullMarked;
