/// The values of the Starlark language, and the budget of steps and memory that their operations
/// are charged to.
@NullMarked
package dev.pileus.starlark.value;

import org.jspecify.annotations.NullMarked;
