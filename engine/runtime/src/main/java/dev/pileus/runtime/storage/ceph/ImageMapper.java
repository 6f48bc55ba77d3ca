package dev.pileus.runtime.storage.ceph;

import java.nio.file.Path;

/// Connects RBD images to block devices. Each mapping is a client of Ceph of its own, so that it
/// can be blocklisted alone. It outlasts the daemon, and keeps its state in the given directory.
interface ImageMapper {
    /// Returns the mapper for this host: the kernel's `rbd` module if available, else FUSE.
    static ImageMapper ofThisHost(RbdImages images) {
        return CephHost.hasModule("rbd") ? new KernelMapper(images) : new FuseMapper(images);
    }

    /// Opens an image without reading or writing its data.
    void connect(String image, Path state);

    boolean isConnected(Path state);

    /// Returns the block device of a connected image, and creates it if necessary.
    Path device(Path state);

    /// Arranges for a mounted device to be removed when its last user is gone, so that it cannot
    /// outlast a mount namespace.
    default void tieToMount(Path state) {}

    /// Changes the size of a connected image and of its device.
    void resize(String image, Path state, long bytes);

    /// Removes the block device and ends the Ceph client, after its last write.
    ///
    /// @return false if the device is in use, and stays
    boolean disconnect(Path state);

    /// Makes all requests to the device of a blocklisted client fail without delay.
    void abort(Path state);
}
