package dev.pileus.model.cluster.server;

/// Patterns for the devices in the metrics whose traffic another device has counted already, or
/// that never leaves the instance. Both Java and Prometheus read them.
public final class InnerDevices {
    public static final String INTERFACES = "lo|veth.*|docker.*|br-.*";

    /// The partitions and stacked devices that the agent of a virtual machine lists beside its
    /// disks. For a container, such a device of the host may be the only one.
    public static final String DISKS =
            "(sd|vd|xvd|hd)[a-z]+[0-9]+|nvme[0-9]+n[0-9]+p[0-9]+"
                    + "|(dm-|md|loop|ram|zram|zd|bcache|drbd|nbd|rbd)[0-9].*";

    private InnerDevices() {}
}
