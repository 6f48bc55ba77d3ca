package dev.pileus.runtime.network.bridge;

import dev.pileus.runtime.network.HostCommand;
import dev.pileus.domain.networks.NetworkDriver.Lease;
import dev.pileus.domain.networks.Reservation;
import dev.pileus.domain.networks.NicAddresses;
import dev.pileus.domain.networks.StaticLease;
import dev.pileus.runtime.posix.HostProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages the dnsmasq process that serves DHCP, router advertisements and DNS on one network. The
/// process keeps running when the daemon exits.
final class AddressServer {
    private static final Logger LOG = LoggerFactory.getLogger(AddressServer.class);
    private static final String WITHOUT =
            "; or set ipv4.dhcp=false, ipv6.address=none and dns.mode=none";
    private static final int TIMEOUT_SECONDS = 5;

    private final HostCommand host;
    private final Path folder;
    private final String network;
    private final DhcpHosts hosts;

    /// @param folder the directory for dnsmasq's configuration, leases and PID file
    AddressServer(HostCommand host, Path folder, String network) {
        this.host = host;
        this.folder = folder;
        this.network = network;
        this.hosts = new DhcpHosts(folder);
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
        if (!bridge.serves() || (process().isPresent() && isConfigured(bridge))) {
            return;
        }
        stop();
        write(bridge, configFile());
        try {
            hosts.merge();
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
        start();
    }

    private boolean isConfigured(Bridge bridge) {
        try {
            return Files.readAllLines(configFile()).equals(DnsmasqConfig.lines(bridge, folder));
        } catch (IOException e) {
            return false;
        }
    }

    private void start() {
        host.run("dnsmasq", "dnsmasq-base", WITHOUT, "--conf-file=" + configFile());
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
            if (!hosts.assign(leases)) {
                return;
            }
            if (process().isEmpty()
                    || leaseLines().stream().noneMatch(line -> isInTheWay(line, leases))) {
                reload();
                return;
            }
            stop();
            Files.write(
                    leaseFile(),
                    leaseLines().stream().filter(line -> !isInTheWay(line, leases)).toList());
            start();
        } catch (IOException e) {
            throw host.problem("cannot reserve addresses: " + e.getMessage());
        }
    }

    private List<String> leaseLines() throws IOException {
        return Files.exists(leaseFile()) ? Files.readAllLines(leaseFile()) : List.of();
    }

    /// Lines of IPv6 leases name no MAC address, so all that have a static address count.
    private static boolean isInTheWay(String line, List<StaticLease> leases) {
        var words = line.split(" ", -1);
        if (words.length != 5) {
            return false;
        }
        var address = NicAddresses.address(Map.of("address", words[2]), "address");
        return leases.stream()
                .anyMatch(lease ->
                        lease.address().equals(address)
                                && !lease.hardwareAddress().equals(words[1]));
    }

    private void reload() throws IOException {
        var server = process();
        if (server.isPresent()) {
            HostProcess.reload(server.get());
        }
    }

    /// Returns the IPv4 leases. Their lines hold expiry, MAC address, IP address, host name and
    /// client ID; other lines are skipped.
    List<Lease> leases() {
        var file = leaseFile();
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream()
                            .map(line -> line.split(" ", -1))
                            .filter(words -> words.length == 5 && words[2].contains("."))
                            .map(words ->
                                    new Lease(
                                            words[3].equals("*") ? "" : words[3],
                                            words[1],
                                            words[2]))
                            .toList()
                    : List.of();
        } catch (IOException e) {
            throw host.problem("cannot read %s: %s".formatted(file, e.getMessage()));
        }
    }

    /// Deletes the lease file. Clients request their address again and may get a different one.
    void forgetLeases() {
        discard(leaseFile());
    }

    private Path leaseFile() {
        return folder.resolve(DnsmasqConfig.LEASES);
    }

    void stop() {
        process()
                .ifPresent(process -> {
                    process.destroy();
                    try {
                        process.onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } catch (ExecutionException | TimeoutException e) {
                        process.destroyForcibly();
                    }
                });
    }

    /// Returns the running dnsmasq. PIDs are reused, so its arguments must name this network's
    /// file.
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
