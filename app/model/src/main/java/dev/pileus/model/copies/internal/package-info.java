/// Plans that copy or replace the root disk of an instance.
@NullMarked
package dev.pileus.model.copies.internal;

import org.jspecify.annotations.NullMarked;
