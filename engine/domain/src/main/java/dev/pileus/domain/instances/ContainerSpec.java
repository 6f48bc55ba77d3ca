package dev.pileus.domain.instances;

import dev.pileus.domain.profiles.IdMapping;
import dev.pileus.domain.profiles.UnixDevice;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// Describes everything that a container is started with. Strings that are written to its
/// configuration file contain no line breaks.
///
/// @param handle the container's name on the host
/// @param hostName the host name inside the container
/// @param architecture the kernel's name for its architecture, such as `i686`; empty if unknown
/// @param rootfs the host directory that becomes its `/`
/// @param privileged whether its root user is the host's root
/// @param ids its range of host user and group IDs, unless it is privileged
/// @param nesting whether it may run containers itself
/// @param guestApi whether it gets the guest socket
/// @param environment the environment variables of its init process
/// @param sysctls its kernel parameters, such as `net.ipv4.ip_forward`
/// @param resources the resource limits of its processes, such as `nofile` to `1024:2048`
/// @param raw the lines of `raw.lxc`, copied to the container's configuration unchanged
public record ContainerSpec(
        String handle,
        String hostName,
        String architecture,
        Path rootfs,
        boolean privileged,
        Ids ids,
        boolean nesting,
        boolean guestApi,
        Limits limits,
        List<Mount> mounts,
        List<Nic> nics,
        Map<String, String> environment,
        Map<String, String> sysctls,
        Map<String, String> resources,
        List<String> raw,
        Grants grants) {
    public ContainerSpec {
        mounts = List.copyOf(mounts);
        nics = List.copyOf(nics);
        environment = Map.copyOf(environment);
        sysctls = Map.copyOf(sysctls);
        resources = Map.copyOf(resources);
        raw = List.copyOf(raw);
    }

    /// The range of host user and group IDs that a container is mapped to.
    ///
    /// @param isolated whether no other container shares the range
    /// @param first the first host ID, or 0 to choose any
    /// @param count the number of IDs, or 0 for as many as images need
    public record Ids(boolean isolated, long first, long count) {
        /// The range of host user and group IDs that all containers without
        /// `security.idmap.isolated` share.
        public static final Ids SHARED = new Ids(false, 0, 0);
    }

    /// What a container gets from the host beyond the default.
    ///
    /// @param mknod whether the daemon creates harmless device nodes for it
    /// @param setxattr whether the daemon marks directories as opaque for its overlay file systems
    /// @param ids the host IDs that are mapped into it, unless it is privileged
    /// @param kernelModules the modules that the host loads for it
    public record Grants(
            boolean mknod,
            boolean setxattr,
            List<IdMapping> ids,
            List<String> kernelModules,
            List<UnixDevice> devices) {
        public static final Grants NONE = new Grants(false, false, List.of(), List.of(), List.of());

        public Grants {
            ids = List.copyOf(ids);
            kernelModules = List.copyOf(kernelModules);
            devices = List.copyOf(devices);
        }

        public boolean intercepts() {
            return mknod || setxattr;
        }
    }

    /// The resource limits of a container.
    ///
    /// @param cpus a number of CPUs, or a list such as `0-1,3`; empty for all
    /// @param cpuShare the share of CPU time
    /// @param memory the memory limit in bytes
    /// @param swap the swap space in bytes that may be used in addition to the memory
    /// @param processes the maximum number of processes
    public record Limits(
            String cpus,
            CpuShare cpuShare,
            OptionalLong memory,
            OptionalLong swap,
            OptionalInt processes) {
        public static final Limits NONE =
                new Limits(
                        "",
                        CpuShare.ALL,
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        OptionalInt.empty());
    }

    /// A container's share of CPU time.
    ///
    /// @param quota the microseconds allowed in each period, or -1 for no limit
    /// @param period in microseconds
    /// @param weight its share while CPUs are contended, in percent of the default
    public record CpuShare(long quota, long period, int weight) {
        public static final CpuShare ALL = new CpuShare(-1, 100_000, 100);
    }

    /// A host file or directory that is mounted in the container.
    ///
    /// @param within the host directory that symbolic links in the source path must not leave
    /// @param subPath the part of a source volume to mount, which is created as a directory if it
    ///   is missing; empty for the whole source
    /// @param target the absolute path in the container
    /// @param shifted whether file owners are translated to the container's IDs
    public record Mount(
            Path within,
            Path source,
            String subPath,
            String target,
            boolean readOnly,
            boolean shifted) {}

    /// A network interface.
    ///
    /// @param name the interface name in the container
    /// @param parent the parent interface on the host; empty if the kind has none
    /// @param hardwareAddress the MAC address; empty to let the kernel choose
    /// @param hostName the name of the host-side interface; empty if the kind has none
    /// @param mtu the MTU in bytes, or 0 for the kernel's default
    public record Nic(
            Kind kind,
            String name,
            String parent,
            String hardwareAddress,
            String hostName,
            int mtu) {
        /// How a container's network interface is connected to the host's network.
        public enum Kind {
            /// A veth pair whose host side is attached to the parent bridge.
            BRIDGED,
            /// A veth pair whose host side is not attached to a bridge.
            POINT_TO_POINT,
            MACVLAN,
            /// A host interface that is moved into the container while it runs.
            PHYSICAL
        }
    }
}
