package dev.pileus.model.forecast;

/// Why an evacuation action was chosen for an instance.
public sealed interface Reason {
    /// The instance migrates by the default evacuation rule, since all of its devices can migrate.
    record Automatic() implements Reason {}

    /// The action is set by the `cluster.evacuate` key of the instance or of one of its profiles.
    ///
    /// @param value the configured value, even if this server does not support it
    record OwnSetting(String value) implements Reason {}

    /// The action is set by the evacuation request's mode, which overrides the instance's
    /// `cluster.evacuate`.
    record RequestedMode(EvacuationMode mode) implements Reason {}

    /// The instance migrates live, because it is a running virtual machine with
    /// `migration.stateful`.
    record StatefulMigration() implements Reason {}

    /// The default rule: a device ties the instance to the member.
    ///
    /// @param device its name in the instance
    /// @param type of the device, e.g. `gpu`, `disk`, `nic`
    /// @param tie why the device cannot migrate
    record DeviceCannotMove(String device, String type, Tie tie) implements Reason {}

    /// The default rule: a disk is on a pool that is not known to be either shared or local. The
    /// action is chosen as for a local pool.
    record DiskMayMove(String device, String pool) implements Reason {}

    /// There is no other member in the cluster.
    record OnlyMember() implements Reason {}

    /// Why a device cannot leave its member.
    enum Tie {
        /// The device is hardware or a host resource: GPU, USB, PCI, unix device, proxy, …
        HARDWARE,
        /// The disk's source is a directory or device file of the host, so it cannot migrate.
        HOST_PATH,
        /// The disk is a volume on a pool that is not shared, so it cannot migrate.
        LOCAL_VOLUME,
        /// The disk is a volume that only one member at a time can mount, and another running
        /// instance on the member uses it.
        VOLUME_IN_USE,
        /// The NIC uses a host interface that the server does not manage, so it cannot migrate.
        UNMANAGED_NETWORK
    }
}
