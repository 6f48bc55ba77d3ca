package dev.pileus.cloud.preseed;

import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.base.Subnet;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.Survey;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The answers of an unattended set-up: one file for the initiator and for the servers that join.
/// Keys that mean the same as in MicroCloud have its names. An empty text or optional leaves the
/// choice to the proposal.
///
/// @param localDriver of the pool `local`, or [#NO_POOL]
/// @param filters choose the disks for each purpose for which a server names none
public record CloudPreseed(
        Session session,
        List<Server> systems,
        Filters filters,
        String localDriver,
        Ceph ceph,
        Optional<CloudSpec.Network> network) {
    /// The version of the preseed file format.
    static final int VERSION = 1;

    /// The `local_driver` value that stands for no local storage pool.
    static final String NO_POOL = "none";

    public CloudPreseed {
        systems = List.copyOf(systems);
    }

    /// Reads a preseed from a stream, which it leaves open.
    ///
    /// @throws CloudException with the line, if the text is no valid preseed
    public static CloudPreseed read(InputStream input) throws IOException {
        try {
            return PreseedReader.read(YamlReader.read(input));
        } catch (YamlException e) {
            throw new CloudException(
                    Notice.error("preseed.yaml", String.valueOf(e.getMessage())), e);
        }
    }

    /// Returns the preseed YAML that reproduces a set-up. The passphrase is left to be filled in.
    public static String write(CloudSpec spec, Survey survey) {
        return PreseedWriter.write(
                spec, survey.servers().stream().flatMap(one -> one.report().stream()).toList());
    }

    public Optional<Server> system(String name) {
        return systems.stream().filter(one -> one.name().equalsIgnoreCase(name)).findFirst();
    }

    /// Returns whether a host is the initiator, on which `cloud init` directs the set-up instead of
    /// joining it. True for any host if the preseed names no initiator.
    public boolean isInitiator(HostReport host) {
        if (!session.initiator().isEmpty()) {
            return session.initiator().equalsIgnoreCase(host.name());
        }
        return session.initiatorAddress().isEmpty() || has(host, session.initiatorAddress());
    }

    /// Returns the address at which the other members are to reach a host: that of its `systems`
    /// entry, else `initiator_address` for the initiator, else its address in `lookup_subnet`;
    /// empty if the preseed gives none of these.
    ///
    /// @throws CloudException if the host has no such address
    public Optional<String> addressOf(HostReport host) {
        var given = system(host.name()).map(Server::address).orElse("");
        if (given.isEmpty() && !session.initiatorAddress().isEmpty() && isInitiator(host)) {
            given = session.initiatorAddress();
        }
        if (!given.isEmpty()) {
            if (!has(host, given)) {
                throw CloudException.of("preseed.address.foreign", host.name(), given);
            }
            return Optional.of(given);
        }
        var subnet = session.lookupSubnet();
        if (subnet.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                addresses(host).stream()
                        .filter(Subnet.of(subnet)::contains)
                        .findFirst()
                        .orElseThrow(() ->
                                CloudException.of("preseed.address.outside", host.name(), subnet)));
    }

    private static boolean has(HostReport host, String address) {
        return addresses(host).stream()
                .map(InetAddress::ofLiteral)
                .anyMatch(InetAddress.ofLiteral(address)::equals);
    }

    private static List<String> addresses(HostReport host) {
        return host.nics().stream()
                .flatMap(nic -> nic.addresses().stream())
                .map(address -> address.replaceFirst("[%/].*", ""))
                .toList();
    }

    /// The preseed settings with which the servers find and authenticate each other.
    ///
    /// @param initiator the host name of the computer that directs the set-up
    /// @param passphrase the shared secret; never log it
    /// @param lookupTimeout how long the initiator waits for the servers
    /// @param timeout how long a server waits for the initiator
    public record Session(
            String initiator,
            String initiatorAddress,
            String lookupSubnet,
            String passphrase,
            Optional<Duration> lookupTimeout,
            Optional<Duration> timeout) {
        @Override
        public String toString() {
            return "Session[" + initiator + initiatorAddress + "]";
        }
    }

    /// One server's entry in the preseed's `systems` list: its address, failure domain, uplink and
    /// disks.
    ///
    /// @param name its host name
    public record Server(
            String name,
            String address,
            String failureDomain,
            String uplink,
            Optional<NamedDisk> local,
            List<NamedDisk> osds) {
        public Server {
            osds = List.copyOf(osds);
        }
    }

    /// A disk or loop file that the preseed names explicitly for a server.
    ///
    /// @param path empty for a loop file
    /// @param size of the loop file, in bytes
    public record NamedDisk(String path, long size, boolean wipe) {}

    /// The disk filters of the preseed's `storage` section, for the local pool and for Ceph, each
    /// list in the order in which it is applied.
    public record Filters(List<DiskFilter> local, List<DiskFilter> ceph) {
        public Filters {
            local = List.copyOf(local);
            ceph = List.copyOf(ceph);
        }
    }

    /// The Ceph settings in the preseed's `ceph` section.
    ///
    /// @param healAfter seconds after which a dead member's instances restart elsewhere; 0 for
    ///   never
    public record Ceph(
            Optional<Boolean> cephfs,
            String publicNetwork,
            String internalNetwork,
            Optional<Integer> healAfter) {
        /// Returns whether the `ceph` section asks for CephFS, a subnet or automatic healing.
        boolean isGiven() {
            return cephfs.orElse(false)
                    || !publicNetwork.isEmpty()
                    || !internalNetwork.isEmpty()
                    || healAfter.orElse(0) > 0;
        }
    }
}
