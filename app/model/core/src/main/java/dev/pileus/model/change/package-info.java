/// How a change to the cluster is shown and run: the interface of all plans, and the runner that
/// checks and executes them.
@NullMarked
package dev.pileus.model.change;

import org.jspecify.annotations.NullMarked;
