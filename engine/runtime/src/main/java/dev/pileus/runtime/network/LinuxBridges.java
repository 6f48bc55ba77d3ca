package dev.pileus.runtime.network;

import dev.pileus.api.ApiException;
import dev.pileus.domain.networks.Bridge;
import dev.pileus.domain.networks.NetworkHost.Bridges;
import dev.pileus.domain.networks.NetworkHost.Reservation;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Bridges of a Linux host. Which are ours is written on them as their alias; what they were made
/// from lies in the state directory. Safe for use by many threads.
public final class LinuxBridges implements Bridges {
    private static final String NET = "sys/class/net/";
    private static final Duration UNPLUGGING = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Set<PosixFilePermission> PASSABLE =
            PosixFilePermissions.fromString("rwx--x--x");

    private final HostFiles files;
    private final Path folder;
    private final String mark;

    /// The bridges of one member.
    ///
    /// @param stateDir everything it keeps
    public LinuxBridges(HostFiles files, Path stateDir) {
        this.files = files;
        this.folder = stateDir.toAbsolutePath().normalize().resolve("networks");
        this.mark = "pileus:" + stateDir.toAbsolutePath().normalize();
    }

    @Override
    public synchronized Set<String> own() {
        return files.names(NET).stream().filter(this::isOwn).collect(Collectors.toSet());
    }

    /// The kernel removes the interface of a container some time after the container has ended, and
    /// other members on this host may be stopping theirs.
    @Override
    public boolean awaitUnused(String name) {
        var ports = NET + name + "/brif";
        long deadline = System.nanoTime() + UNPLUGGING.toNanos();
        while (files.names(ports).stream().anyMatch(port -> port.startsWith("veth"))
                && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return files.names(ports).isEmpty();
    }

    @Override
    public List<Lease> leases(String name) {
        return isOwn(name) ? server(name, HostCommand.network(name)).leases() : List.of();
    }

    @Override
    public synchronized void reserve(String name, Reservation reservation) {
        if (isOwn(name)) {
            server(name, HostCommand.network(name)).reserve(reservation);
        }
    }

    private AddressServer server(String name, HostCommand host) {
        return new AddressServer(host, folder.resolve(name), name);
    }

    @Override
    public synchronized void raise(Bridge asked) {
        var wanted = HostCommand.hasIpv6() ? asked : asked.withoutIpv6();
        var name = wanted.name();
        var host = HostCommand.network(name);
        if (!files.exists(NET + name) && !create(name, host)) {
            // another member on this host was faster
            return;
        }
        if (!isOwn(name)) {
            demandBridge(name, host);
            return;
        }
        var server = server(name, host);
        var applied = applied(name).orElse("");
        if (!applied.equals(wanted.toString())) {
            server.check(wanted);
            demandPorts(wanted, host);
            forget(name, host);
            server.stop();
            // instances keep their addresses unless these have changed
            if (!applied.contains("ipv4=" + wanted.ipv4())) {
                server.forgetLeases();
            }
            link(wanted, host);
            new PacketFilter(host, name).set(wanted);
            note(wanted, host);
        }
        server.serve(wanted);
    }

    /// Makes it.
    ///
    /// @return false if somebody else has
    private boolean create(String name, HostCommand host) {
        // marked before it has its name: without a mark it would be somebody else's for good
        var draft = "pnew" + Integer.toHexString((mark + name).hashCode());
        if (files.exists(NET + draft)) {
            host.ip("link", "delete", "dev", draft);
        }
        host.ip("link", "add", "name", draft, "type", "bridge");
        host.ip("link", "set", "dev", draft, "alias", mark);
        try {
            host.ip("link", "set", "dev", draft, "name", name);
        } catch (ApiException e) {
            host.ip("link", "delete", "dev", draft);
            if (files.exists(NET + name)) {
                return false;
            }
            throw e;
        }
        forget(name, host);
        return true;
    }

    /// Before anything is stopped.
    private void demandPorts(Bridge wanted, HostCommand host) {
        for (var port : wanted.ports()) {
            if (!files.exists(NET + port)) {
                throw host.problem("the host has no interface \"%s\"".formatted(port));
            }
        }
    }

    private void demandBridge(String name, HostCommand host) {
        if (!files.exists(NET + name + "/bridge")) {
            throw host.problem("the host has an interface of that name, and it is no bridge");
        }
    }

    private void link(Bridge wanted, HostCommand host) {
        var name = wanted.name();
        if (wanted.mtu() != 0) {
            host.ip("link", "set", "dev", name, "mtu", Integer.toString(wanted.mtu()));
        }
        // also where the kernel chose it: else it changes with what is plugged in
        var address =
                wanted.hardwareAddress().isEmpty()
                        ? files.text(NET + name + "/address").orElse("")
                        : wanted.hardwareAddress();
        host.ip("link", "set", "dev", name, "address", address);
        host.sysctl("ipv6/conf/" + name + "/accept_ra", "0");
        host.sysctl("ipv6/conf/" + name + "/accept_dad", "0");
        host.ip("address", "flush", "dev", name, "scope", "global");
        wanted.ipv4().ifPresent(ipv4 -> host.ip("address", "add", ipv4.address(), "dev", name));
        wanted.ipv6()
                .ifPresent(ipv6 -> host.ip("-6", "address", "add", ipv6.address(), "dev", name));
        host.ip("link", "set", "dev", name, "up");
        plug(wanted, host);
        if (wanted.ipv4().filter(Bridge.Ipv4::routing).isPresent()) {
            host.sysctl("ipv4/ip_forward", "1");
        }
        if (wanted.ipv6().filter(Bridge.Ipv6::routing).isPresent()) {
            IpForwarding.allowIpv6(host);
        }
    }

    /// Instances are plugged in as well: only what was a port of the network before is unplugged.
    private void plug(Bridge wanted, HostCommand host) {
        var name = wanted.name();
        var file = folder.resolve(name).resolve("ports");
        try {
            for (var port : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                if (!wanted.ports().contains(port) && files.exists(NET + name + "/brif/" + port)) {
                    host.ip("link", "set", "dev", port, "nomaster");
                }
            }
            Files.write(file, wanted.ports());
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
        wanted.ports().forEach(port -> host.ip("link", "set", "dev", port, "master", name));
    }

    @Override
    public synchronized void lower(String name) {
        if (!isOwn(name)) {
            return;
        }
        var host = HostCommand.network(name);
        server(name, host).stop();
        new PacketFilter(host, name).clear();
        host.ip("link", "delete", "dev", name);
        try {
            deleteFolder(folder.resolve(name));
        } catch (IOException e) {
            throw host.problem("cannot tidy the state directory: " + e.getMessage());
        }
    }

    /// It holds files only.
    private static void deleteFolder(Path folder) throws IOException {
        try (var entries = Files.newDirectoryStream(folder)) {
            for (var entry : entries) {
                Files.delete(entry);
            }
        }
        Files.delete(folder);
    }

    private boolean isOwn(String name) {
        return files.text(NET + name + "/ifalias").equals(Optional.of(mark));
    }

    private Optional<String> applied(String name) {
        try {
            var file = appliedFile(name);
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void note(Bridge bridge, HostCommand host) {
        try {
            Files.writeString(appliedFile(bridge.name()), bridge.toString());
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
    }

    private void forget(String name, HostCommand host) {
        try {
            for (var one : List.of(folder, folder.resolve(name))) {
                Files.createDirectories(one);
                // the address server reads its files as another user
                Files.setPosixFilePermissions(one, PASSABLE);
            }
            Files.deleteIfExists(appliedFile(name));
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
    }

    private Path appliedFile(String name) {
        return folder.resolve(name).resolve("applied");
    }

    /// Lets a host pass on what is not for itself.
    private static final class IpForwarding {
        private static final Path INTERFACES = Path.of("/proc/sys/net/ipv6/conf");

        private IpForwarding() {}

        /// Routers do not take their own address from other routers any more, unless told to: hosts
        /// that did so before go on.
        static void allowIpv6(HostCommand host) {
            if (!Files.isDirectory(INTERFACES)) {
                return;
            }
            try (var all = Files.list(INTERFACES)) {
                for (var one : all.toList()) {
                    var file = one.resolve("accept_ra");
                    if (Files.exists(file) && Files.readString(file).strip().equals("1")) {
                        host.sysctl("ipv6/conf/" + one.getFileName() + "/accept_ra", "2");
                    }
                }
            } catch (IOException e) {
                throw host.problem("cannot let IPv6 through: " + e.getMessage());
            }
            host.sysctl("ipv6/conf/all/forwarding", "1");
        }
    }

    /// The host stands for the instances of a network, or lets nothing out of it: one table of its
    /// own in the host's packet filter.
    private static final class PacketFilter {
        private static final String WITHOUT =
                "; or set ipv4.nat and ipv6.nat to false, ipv4.routing and ipv6.routing to true";

        private final HostCommand host;
        private final String network;
        private final String table;

        PacketFilter(HostCommand host, String network) {
            this.host = host;
            this.network = network;
            this.table = "inet pileus_" + network;
        }

        void set(Bridge bridge) {
            if (!bridge.hides() && !bridge.isolates()) {
                clear();
                return;
            }
            var rules = new StringBuilder();
            bridge.ipv4()
                    .filter(Bridge.Ipv4::nat)
                    .ifPresent(ipv4 -> rules.append(rule("ip", ipv4.address())));
            bridge.ipv6()
                    .filter(Bridge.Ipv6::nat)
                    .ifPresent(ipv6 -> rules.append(rule("ip6", ipv6.address())));
            var barriers = new StringBuilder();
            if (bridge.ipv4().filter(Predicate.not(Bridge.Ipv4::routing)).isPresent()) {
                barriers.append(barrier("ipv4"));
            }
            if (bridge.ipv6().filter(Predicate.not(Bridge.Ipv6::routing)).isPresent()) {
                barriers.append(barrier("ipv6"));
            }
            // all or nothing: what was there is replaced
            apply(
                    """
                    add table %1$s
                    delete table %1$s
                    table %1$s {
                      chain out {
                        type nat hook postrouting priority srcnat; policy accept;
                    %2$s  }
                      chain through {
                        type filter hook forward priority filter; policy accept;
                    %3$s  }
                    }
                    """
                            .formatted(table, rules, barriers));
        }

        /// Nothing goes from the bridge to other interfaces, or comes from there.
        private String barrier(String family) {
            return """
                meta nfproto %1$s iifname "%2$s" oifname != "%2$s" drop
                meta nfproto %1$s oifname "%2$s" iifname != "%2$s" drop
            """
                    .formatted(family, network);
        }

        /// The filter makes the network's address of the bridge's by itself.
        private static String rule(String family, String address) {
            return "    %1$s saddr %2$s %1$s daddr != %2$s masquerade\n".formatted(family, address);
        }

        void clear() {
            if (HostProgram.find("nft").isPresent()) {
                apply("add table %1$s\ndelete table %1$s\n".formatted(table));
            }
        }

        private void apply(String text) {
            try {
                var file = Files.createTempFile("pileus-", ".nft");
                try {
                    Files.writeString(file, text);
                    host.run("nft", "nftables", WITHOUT, "-f", file.toString());
                } finally {
                    Files.deleteIfExists(file);
                }
            } catch (IOException e) {
                throw host.problem(String.valueOf(e.getMessage()));
            }
        }
    }
}
