/// Performs harmless `mknod` and `setxattr` calls that the kernel denies to containers.
/// [SeccompServer] receives the intercepted calls, and [SyscallEmulation] decides and performs each
/// one.
@NullMarked
package dev.pileus.runtime.seccomp;

import org.jspecify.annotations.NullMarked;
