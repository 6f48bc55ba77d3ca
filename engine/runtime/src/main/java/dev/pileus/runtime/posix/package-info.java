/// Bindings to C library features that Java lacks: pseudoterminals, processes with a controlling
/// terminal, mounts, and path resolution that the kernel confines to a directory.
@NullMarked
package dev.pileus.runtime.posix;

import org.jspecify.annotations.NullMarked;
