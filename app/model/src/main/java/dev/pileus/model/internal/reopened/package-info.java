/// Tells what a plan is, also if it comes from a plan file.
@NullMarked
package dev.pileus.model.internal.reopened;

import org.jspecify.annotations.NullMarked;
