package dev.pileus.runtime.network.bridge;

import dev.pileus.base.Retry;
import dev.pileus.domain.networks.NetworkDriver.Lease;
import dev.pileus.domain.networks.NicAddresses;
import dev.pileus.domain.networks.Reservation;
import dev.pileus.domain.networks.StaticLease;
import dev.pileus.runtime.apparmor.AppArmor;
import dev.pileus.runtime.apparmor.DnsmasqProfile;
import dev.pileus.runtime.network.HostCommand;
import dev.pileus.runtime.posix.HostProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages the dnsmasq process that serves DHCP, router advertisements and DNS on one network. The
/// process keeps running when the daemon exits.
final class AddressServer {
    private static final Logger LOG = LoggerFactory.getLogger(AddressServer.class);
    private static final String WITHOUT =
            "; or set ipv4.dhcp=false, ipv6.address=none and dns.mode=none";
    private static final int TIMEOUT_SECONDS = 5;
    private static final int RELEASE_POLLS = 100;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final HostCommand host;
    private final Path folder;
    private final String network;
    private final DhcpHosts hosts;
    private final LeaseFile leaseFile;
    private final DnsmasqProfile profile;

    /// Creates the manager of one network's dnsmasq, without starting it.
    ///
    /// @param folder the directory for dnsmasq's configuration, leases and PID file
    AddressServer(HostCommand host, Path folder, String network) {
        this.host = host;
        this.folder = folder;
        this.network = network;
        this.hosts = new DhcpHosts(folder);
        this.leaseFile = new LeaseFile(folder.resolve(DnsmasqConfig.LEASES));
        this.profile = new DnsmasqProfile(AppArmor.ofThisHost(), folder);
    }

    /// Validates a configuration with `dnsmasq --test`, before the running server is stopped.
    void check(Bridge bridge) {
        if (!bridge.serves()) {
            return;
        }
        var trial = folder.resolve("dnsmasq.trial");
        try {
            write(bridge, trial);
            host.run("dnsmasq", "dnsmasq-base", WITHOUT, "--test", "--conf-file=" + trial);
        } finally {
            discard(trial);
        }
    }

    private void discard(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw host.problem("cannot tidy the state directory: " + e.getMessage());
        }
    }

    private void write(Bridge bridge, Path file) {
        try {
            Files.writeString(file, String.join("\n", DnsmasqConfig.lines(bridge, folder)) + "\n");
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
    }

    /// Starts dnsmasq if the bridge needs it, and restarts one that runs with other settings, such
    /// as those of an earlier version.
    void serve(Bridge bridge) {
        if (!bridge.serves() || process().filter(server -> isCurrent(server, bridge)).isPresent()) {
            return;
        }
        stop();
        write(bridge, configFile());
        try {
            hosts.merge();
            start();
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
    }

    private boolean isCurrent(ProcessHandle server, Bridge bridge) {
        try {
            var config = Files.readAllLines(configFile());
            return config.equals(DnsmasqConfig.lines(bridge, folder))
                    && !profile.isMissingFrom(server.pid(), config);
        } catch (IOException e) {
            return false;
        }
    }

    private void start() throws IOException {
        var launcher = profile.load(Files.readAllLines(configFile()));
        host.run(launcher, "dnsmasq", "dnsmasq-base", WITHOUT, "--conf-file=" + configFile());
    }

    private Path configFile() {
        return folder.resolve("dnsmasq.conf");
    }

    /// Reserves a host name for a MAC address. It takes effect with the instance's next DHCP
    /// request, which is sent at startup.
    void reserve(Reservation reservation) {
        try {
            if (hosts.reserve(reservation)) {
                reload();
            }
        } catch (IOException e) {
            LOG.warn("{} may have another name on {}", reservation.hostName(), network, e);
        }
    }

    /// Replaces the static leases. dnsmasq withholds an address that is still leased to another
    /// interface, such as that of a deleted instance, so it is restarted without those leases.
    void assign(List<StaticLease> leases) {
        try {
            if (hosts.assign(leases)) {
                reloadWithout(lease -> isInTheWay(lease, leases));
            }
        } catch (IOException e) {
            throw host.problem("cannot reserve addresses: " + e.getMessage());
        }
    }

    /// Returns whether a DHCP lease holds a static address that is reserved for another MAC
    /// address. IPv6 leases name no MAC address, so every IPv6 lease of a static address counts.
    private static boolean isInTheWay(LeaseFile.Entry held, List<StaticLease> leases) {
        var address = NicAddresses.address(Map.of("address", held.address()), "address");
        return leases.stream()
                .anyMatch(lease ->
                        lease.address().equals(address)
                                && !lease.hardwareAddress().equals(held.client()));
    }

    /// Returns the MAC addresses of the NICs that were reserved and not yet released.
    Set<String> reserved() {
        try {
            return hosts.reserved();
        } catch (IOException e) {
            throw host.problem("cannot read the state directory: " + e.getMessage());
        }
    }

    /// Ends the leases and reservations of NICs. IPv6 leases are recognised by their host name.
    ///
    /// @param server the IPv4 address of the bridge
    void release(Set<String> hardwareAddresses, Optional<InetAddress> server) {
        try {
            var names = hosts.names();
            var gone = new HashSet<String>();
            hardwareAddresses.forEach(
                    address -> Optional.ofNullable(names.remove(address)).ifPresent(gone::add));
            gone.removeAll(names.values());
            Predicate<LeaseFile.Entry> isIpv4 =
                    lease -> lease.isIpv4() && hardwareAddresses.contains(lease.client());
            if (server.isPresent() && process().isPresent()) {
                for (var lease : leaseFile.find(isIpv4)) {
                    DhcpRelease.send(server.get(), lease);
                }
                for (var i = 0; i < RELEASE_POLLS && !leaseFile.find(isIpv4).isEmpty(); i++) {
                    Retry.pause(POLL_INTERVAL);
                }
            }
            reloadWithout(isIpv4.or(lease -> !lease.isIpv4() && gone.contains(lease.hostName())));
            // Removes the NICs' recorded MAC addresses and host names last: if ending their DHCP
            // leases fails, the next reconciliation still finds these NICs and tries again.
            hosts.release(hardwareAddresses);
            reload();
        } catch (IOException e) {
            throw host.problem("cannot release addresses: " + e.getMessage());
        }
    }

    /// Makes dnsmasq read its hosts again; restarts it if there are leases to remove.
    private void reloadWithout(Predicate<LeaseFile.Entry> unwanted) throws IOException {
        if (leaseFile.find(unwanted).isEmpty()) {
            reload();
            return;
        }
        var wasRunning = process().isPresent();
        stop();
        try {
            leaseFile.remove(unwanted);
        } finally {
            if (wasRunning) {
                start();
            }
        }
    }

    void reload() throws IOException {
        var server = process();
        if (server.isPresent()) {
            HostProcess.reload(server.get());
        }
    }

    /// Returns the IPv4 leases.
    List<Lease> leases() {
        try {
            return leaseFile.find(LeaseFile.Entry::isIpv4).stream()
                    .map(lease -> new Lease(lease.hostName(), lease.client(), lease.address()))
                    .toList();
        } catch (IOException e) {
            throw host.problem("cannot read %s: %s".formatted(leaseFile.path(), e.getMessage()));
        }
    }

    /// Deletes the lease file. Clients request their address again and may get a different one.
    void forgetLeases() {
        discard(leaseFile.path());
    }

    void stop() {
        process()
                .ifPresent(process -> {
                    process.destroy();
                    try {
                        process.onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                    } catch (InterruptedException e) {
                        process.destroyForcibly();
                        Thread.currentThread().interrupt();
                    } catch (ExecutionException | TimeoutException e) {
                        process.destroyForcibly();
                    }
                });
        profile.unload();
    }

    /// Returns the running dnsmasq. PIDs are reused, so the process counts only if its arguments
    /// name this network's configuration file.
    private Optional<ProcessHandle> process() {
        try {
            var pid = Long.parseLong(Files.readString(pidFile()).strip());
            return ProcessHandle.of(pid).filter(this::isOurs);
        } catch (IOException | NumberFormatException none) {
            return Optional.empty();
        }
    }

    private boolean isOurs(ProcessHandle process) {
        return process.info()
                .arguments()
                .filter(words -> List.of(words).contains("--conf-file=" + configFile()))
                .isPresent();
    }

    private Path pidFile() {
        return folder.resolve(DnsmasqConfig.PID);
    }
}
