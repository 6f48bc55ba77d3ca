/// Evaluates the syntax tree of a Starlark program whose names have been resolved.
@NullMarked
package dev.pileus.starlark.eval;

import org.jspecify.annotations.NullMarked;
