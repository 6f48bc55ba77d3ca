/// Tells what a plan is, also if it comes from a plan file. Not API.
@NullMarked
package dev.pileus.model.internal.reopened;

import org.jspecify.annotations.NullMarked;
