package dev.pileus.model.plan;

/// Why an evacuation action was chosen for an instance.
public sealed interface Reason {
    /// The default rule: all of the instance's devices can migrate.
    record Automatic() implements Reason {}

    /// The `cluster.evacuate` key of the instance or of one of its profiles.
    ///
    /// @param value the configured value, even if this server does not support it
    record OwnSetting(String value) implements Reason {}

    /// The mode of the request, which overrides the instance's setting.
    record RequestedMode(EvacuationMode mode) implements Reason {}

    /// A virtual machine with `migration.stateful`.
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
        /// Hardware or a host resource: GPU, USB, PCI, unix device, proxy, …
        HARDWARE,
        /// A directory or device file of the host.
        HOST_PATH,
        /// A volume of a pool that is not shared.
        LOCAL_VOLUME,
        /// A volume that only one member at a time can mount, and that another instance runs on.
        VOLUME_IN_USE,
        /// A host interface that the server does not manage.
        UNMANAGED_NETWORK
    }
}
