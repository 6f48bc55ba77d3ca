package dev.pileus.domain.instances;

import java.nio.file.Path;

/// The files of an instance or snapshot on the host, in the same layout as LXD and Incus.
///
/// @param folder holds `rootfs` and the image's metadata and templates
public record InstanceVolume(Path folder) {
    /// Returns the directory that is the instance's `/`.
    public Path rootfs() {
        return folder.resolve("rootfs");
    }
}
