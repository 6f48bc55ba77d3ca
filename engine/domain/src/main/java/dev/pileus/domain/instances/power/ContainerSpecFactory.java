package dev.pileus.domain.instances.power;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.rules.DiskSources;
import dev.pileus.domain.instances.rules.NicNames;
import dev.pileus.domain.networks.NicAddresses;
import dev.pileus.domain.networks.NicLink;
import dev.pileus.domain.networks.NicNetworks;
import dev.pileus.domain.networks.Reservation;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.IdMapping;
import dev.pileus.domain.profiles.InstanceOptions;
import dev.pileus.domain.profiles.UnixDevice;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Builds an instance's [ContainerSpec] from its expanded configuration, devices and volume.
public final class ContainerSpecFactory {

    private final InstanceVolumes volumes;
    private final DiskSources disks;
    private final NicNetworks networks;
    private final LongSupplier hostMemory;

    /// Creates the factory for the container specifications of this member's instances.
    ///
    /// @param disks resolves the sources of disk devices
    /// @param hostMemory supplies the host's memory size in bytes
    public ContainerSpecFactory(
            InstanceVolumes volumes,
            DiskSources disks,
            NicNetworks networks,
            LongSupplier hostMemory) {
        this.volumes = volumes;
        this.disks = disks;
        this.networks = networks;
        this.hostMemory = hostMemory;
    }

    /// Returns the specification to start the instance with.
    ///
    /// @throws ApiException 400 if a key or device is invalid on this member
    ContainerSpec of(StoredInstance instance) {
        InstanceOptions.checkInstance(instance.expandedConfig());
        Devices.requireSupported(instance.expandedDevices());
        var mounts =
                DiskSources.names(instance.expandedDevices()).stream()
                        .map(disk -> mount(instance, disk))
                        .flatMap(Optional::stream)
                        .toList();
        var nics =
                Devices.names("nic", instance.expandedDevices()).stream()
                        .map(nic -> nic(instance, nic))
                        .toList();
        return new ContainerSpec(
                instance.handle(),
                instance.name(),
                instance.own().architecture(),
                volumes.rootfs(instance),
                instance.flag("security.privileged"),
                ids(instance),
                instance.flag("security.nesting"),
                InstanceOptions.hasGuestApi(instance.expandedConfig()),
                limits(instance),
                mounts,
                nics,
                family(instance, "environment."),
                family(instance, "linux.sysctl."),
                family(instance, "limits.kernel."),
                instance.setting("raw.lxc").lines().filter(line -> !line.isBlank()).toList(),
                grants(instance));
    }

    /// Intercepts nothing for a privileged container, which may make those calls itself.
    private static ContainerSpec.Grants grants(StoredInstance instance) {
        var unprivileged = !instance.flag("security.privileged");
        return new ContainerSpec.Grants(
                unprivileged && instance.flag(InstanceOptions.MKNOD),
                unprivileged && instance.flag(InstanceOptions.SETXATTR),
                IdMapping.parse(instance.setting(IdMapping.KEY)),
                InstanceOptions.kernelModules(instance.expandedConfig()),
                UnixDevice.all(instance.expandedDevices()));
    }

    private static ContainerSpec.Ids ids(StoredInstance instance) {
        return instance.flag("security.idmap.isolated")
                ? new ContainerSpec.Ids(
                        true,
                        instance.number("security.idmap.base"),
                        instance.number("security.idmap.size"))
                : ContainerSpec.Ids.SHARED;
    }

    /// Returns the mount for a non-root disk; empty if its source is missing and not required.
    Optional<ContainerSpec.Mount> mount(StoredInstance instance, String disk) {
        return disks.mount(instance, disk, device(instance, disk));
    }

    /// Returns a NIC that is about to be attached, and prepares its network.
    ContainerSpec.Nic nic(StoredInstance instance, String nic) {
        return nic(
                instance,
                nic,
                (network, reservation) ->
                        networks.connect(instance.project(), network, reservation));
    }

    /// Returns the specification of a NIC that is already attached to the running container,
    /// without preparing its network.
    ContainerSpec.Nic attachedNic(StoredInstance instance, String nic) {
        return nic(instance, nic, (network, _) -> networks.link(instance.project(), network));
    }

    /// Tells the network of a NIC that the NIC has been attached.
    void attached(StoredInstance instance, String nic) {
        networks.attached(instance.project(), NicAddresses.bridge(device(instance, nic)));
    }

    private static Map<String, String> device(StoredInstance instance, String name) {
        return instance.expandedDevices().getOrDefault(name, Map.of());
    }

    /// Returns the entries of the instance's expanded configuration whose keys begin with the
    /// prefix, with the prefix removed.
    static Map<String, String> family(StoredInstance instance, String prefix) {
        return instance.expandedConfig().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .collect(
                        Collectors.toMap(
                                entry -> entry.getKey().substring(prefix.length()),
                                Map.Entry::getValue));
    }

    /// Returns the instance's CPU, memory and process limits.
    ContainerSpec.Limits limits(StoredInstance instance) {
        return ResourceLimits.of(instance.expandedConfig(), hostMemory);
    }

    private ContainerSpec.Nic nic(
            StoredInstance instance,
            String device,
            BiFunction<String, Reservation, Optional<NicLink>> links) {
        var keys = device(instance, device);
        var network = keys.getOrDefault("network", "");
        var kind = keys.getOrDefault("nictype", "");
        var parent = keys.getOrDefault("parent", "");
        var hardwareAddress =
                keys.getOrDefault("hwaddr", instance.ownSetting(NicNames.key(device, "hwaddr")));
        var reservation = new Reservation(hardwareAddress, instance.name());
        var mtu = "";
        if (network.isEmpty() && kind.equals("bridged")) {
            // Treats the parent bridge as the NIC's network, since it may be a managed network even
            // though `network` is not set.
            var _ = links.apply(parent, reservation);
        }
        if (!network.isEmpty()) {
            var found =
                    links.apply(network, reservation)
                            .orElseThrow(() -> new ApiException(404, "Network not found"));
            kind = found.nicType();
            parent = found.parent();
            mtu = Integer.toString(found.mtu());
            if (kind.equals("physical")) {
                // Ignores the generated MAC address: a physical NIC keeps its own unless `hwaddr`
                // is set.
                hardwareAddress = keys.getOrDefault("hwaddr", "");
            }
        }
        return new ContainerSpec.Nic(
                kind(device, kind),
                keys.getOrDefault(
                        "name",
                        instance.own().config().getOrDefault(NicNames.key(device, "name"), device)),
                parent,
                hardwareAddress,
                keys.getOrDefault(
                        "host_name", instance.ownSetting(NicNames.key(device, "host_name"))),
                mtu(device, keys.getOrDefault("mtu", mtu)));
    }

    private static ContainerSpec.Nic.Kind kind(String device, String kind) {
        return switch (kind) {
            case "bridged" -> ContainerSpec.Nic.Kind.BRIDGED;
            case "p2p" -> ContainerSpec.Nic.Kind.POINT_TO_POINT;
            case "macvlan" -> ContainerSpec.Nic.Kind.MACVLAN;
            case "physical" -> ContainerSpec.Nic.Kind.PHYSICAL;
            default ->
                    throw new ApiException(
                            400,
                            "Device \"%s\": interfaces of type \"%s\" are not supported by this server"
                                    .formatted(device, kind));
        };
    }

    private static int mtu(String device, String mtu) {
        try {
            return mtu.isEmpty() ? 0 : Integer.parseInt(mtu);
        } catch (NumberFormatException e) {
            throw new ApiException(400, "Device \"%s\": invalid mtu".formatted(device));
        }
    }
}
