/// Performs harmless `mknod` and `setxattr` calls that the kernel denies to containers.
@NullMarked
package dev.pileus.runtime.seccomp;

import org.jspecify.annotations.NullMarked;
