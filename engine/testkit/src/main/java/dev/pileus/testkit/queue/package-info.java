/// Runs the test classes of all modules from one queue, for `./pileus test`.
@NullMarked
package dev.pileus.testkit.queue;

import org.jspecify.annotations.NullMarked;
