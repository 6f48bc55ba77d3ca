package dev.pileus.runtime.storage.ceph;

import java.nio.file.Path;

/// Connects RBD images to block devices. Each mapping is a client of Ceph of its own, so that it
/// can be blocklisted alone. It outlasts the daemon, and keeps its state in the given directory.
interface ImageMapper {
    /// Returns the kernel's client if there is one.
    static ImageMapper ofThisHost(RbdImages images) {
        return CephHost.hasModule("rbd") ? new KernelMapper(images) : new FuseMapper(images);
    }

    /// Opens an image without reading or writing its data.
    void connect(String image, Path state);

    boolean isConnected(Path state);

    /// Returns the block device of a connected image, and creates it if necessary.
    Path device(Path state);

    /// Lets a mounted device end with its last user, so that it cannot outlast a mount namespace.
    default void tieToMount(Path state) {}

    /// Changes the size of a connected image and of its device.
    void resize(String image, Path state, long bytes);

    /// Removes the device and ends the client, after its last write.
    ///
    /// @return false if the device is in use, and stays
    boolean disconnect(Path state);

    /// Makes all requests to the device of a blocklisted client fail without delay.
    void abort(Path state);
}
