package dev.pileus.runtime.posix;

import java.io.IOException;
import java.util.Set;

/// Denies access to kernel pseudo file systems such as procfs and sysfs. A container accesses them
/// with the privileges of its own root, but the daemon, acting on its behalf, would have those of
/// the host's root.
public final class KernelFiles {

    /// The `statfs` magic numbers, from `linux/magic.h`, of the pseudo file systems to which access
    /// is denied.
    private static final Set<Long> KINDS =
            Set.of(
                    0x9fa0L, // proc
                    0x62656572L, // sysfs
                    0x27e0ebL, // cgroup
                    0x63677270L, // cgroup2
                    0x42494e4dL, // binfmt_misc
                    0x62656570L, // configfs
                    0x64626720L, // debugfs
                    0x74726163L, // tracefs
                    0x73636673L, // securityfs
                    0xcafe4a11L, // bpf
                    0x6165676cL, // pstore
                    0xde5e81e4L, // efivarfs
                    0xf97cff8cL, // selinuxfs
                    0x43415d53L, // smackfs
                    0x6e736673L, // nsfs
                    0x7655821L); // resctrl

    private KernelFiles() {}

    /// Rejects a file that is on a kernel pseudo file system.
    ///
    /// @throws ErrnoException `EACCES` for such a file
    public static void refuse(Descriptor found) throws IOException {
        if (KINDS.contains(FileSystemStatus.of(found).kind())) {
            throw new ErrnoException("open", ErrnoException.EACCES);
        }
    }
}
