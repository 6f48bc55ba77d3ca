/// Plans that copy or replace the root disk of an instance.
@NullMarked
package dev.pileus.model.instances.copies;

import org.jspecify.annotations.NullMarked;
