/// Runs containers with the liblxc tools, which keep them running when the daemon exits.
@NullMarked
package dev.pileus.runtime.lxc;

import org.jspecify.annotations.NullMarked;
