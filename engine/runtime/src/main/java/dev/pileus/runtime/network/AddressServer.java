package dev.pileus.runtime.network;

import dev.pileus.domain.networks.Bridge;
import dev.pileus.domain.networks.NetworkHost.Bridges;
import dev.pileus.domain.networks.NetworkHost.Reservation;
import dev.pileus.runtime.posix.HostProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages the dnsmasq process that serves DHCP, router advertisements and DNS on one network. The
/// process keeps running when the daemon exits.
final class AddressServer {
    private static final Logger LOG = LoggerFactory.getLogger(AddressServer.class);
    private static final String WITHOUT = "; or set ipv4.dhcp and ipv6.dhcp to false";
    private static final int TIMEOUT_SECONDS = 5;

    /// World-readable, because dnsmasq drops to an unprivileged user.
    private static final Set<PosixFilePermission> READABLE =
            PosixFilePermissions.fromString("rw-r--r--");

    /// Matches `MAC,hostname`, except for names that dnsmasq would parse as a keyword or lease
    /// time.
    private static final Pattern RESERVATION =
            Pattern.compile(
                    "[0-9a-f:]+,(?!(?:ignore|infinite|\\d+[smhdw]?)$)[a-z0-9-]+",
                    Pattern.CASE_INSENSITIVE);

    /// Number of reservations kept. Older ones belong to deleted instances, since dnsmasq holds at
    /// most 1,000 leases.
    private static final int MAX_RESERVATIONS = 2_000;

    private final HostCommand host;
    private final Path folder;
    private final String network;

    /// @param folder the directory for dnsmasq's configuration, leases and PID file
    AddressServer(HostCommand host, Path folder, String network) {
        this.host = host;
        this.folder = folder;
        this.network = network;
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
            Files.writeString(file, String.join("\n", lines(bridge)) + "\n");
        } catch (IOException e) {
            throw host.problem("cannot write to the state directory: " + e.getMessage());
        }
    }

    /// Starts dnsmasq if the bridge needs it and it is not running.
    void serve(Bridge bridge) {
        if (!bridge.serves() || process().isPresent()) {
            return;
        }
        var file = folder.resolve("dnsmasq.conf");
        write(bridge, file);
        host.run("dnsmasq", "dnsmasq-base", WITHOUT, "--conf-file=" + file);
    }

    private List<String> lines(Bridge bridge) {
        var lines =
                new ArrayList<>(
                        List.of(
                                "interface=" + network,
                                "except-interface=lo",
                                "bind-dynamic",
                                "strict-order",
                                "no-ping",
                                "user=nobody",
                                "group=nogroup",
                                "pid-file=" + pidFile(),
                                "dhcp-leasefile=" + leaseFile(),
                                "dhcp-authoritative",
                                "quiet-dhcp",
                                "quiet-dhcp6",
                                "quiet-ra"));
        bridge.names()
                .ifPresentOrElse(
                        names -> {
                            lines.add("domain=" + names.domain());
                            lines.add("local=/" + names.domain() + "/");
                            if (names.reserved()) {
                                lines.add("dhcp-hostsfile=" + reservationFile());
                            }
                        },
                        () -> lines.add("port=0"));
        bridge.ipv4()
                .flatMap(Bridge.Ipv4::leases)
                .ifPresent(leases -> lines.addAll(leases(leases)));
        if (bridge.ipv6().filter(Bridge.Ipv6::announced).isPresent()) {
            lines.add("enable-ra");
            lines.add("dhcp-range=::,constructor:%s,ra-stateless,ra-names".formatted(network));
        }
        bridge.raw().lines().forEach(lines::add);
        return lines;
    }

    private static List<String> leases(Bridge.Leases leases) {
        var lines = new ArrayList<String>();
        for (var range : leases.ranges()) {
            lines.add("dhcp-range=%s,%s,%s".formatted(range.first(), range.last(), leases.time()));
        }
        if (!leases.gateway().isEmpty()) {
            lines.add("dhcp-option-force=3," + leases.gateway());
        }
        return lines;
    }

    /// Reserves a host name for a MAC address. It takes effect with the instance's next DHCP
    /// request, which is sent at startup.
    void reserve(Reservation reservation) {
        var line = reservation.hardwareAddress() + "," + reservation.hostName();
        if (!RESERVATION.matcher(line).matches()) {
            return;
        }
        var file = reservationFile();
        try {
            var lines = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
            if (lines.contains(line)) {
                return;
            }
            var others =
                    lines.stream()
                            .skip(Math.max(0, lines.size() - MAX_RESERVATIONS))
                            .filter(other ->
                                    !other.startsWith(reservation.hardwareAddress() + ","));
            Files.write(file, Stream.concat(others, Stream.of(line)).toList());
            Files.setPosixFilePermissions(file, READABLE);
            var server = process();
            if (server.isPresent()) {
                HostProcess.reload(server.get());
            }
        } catch (IOException e) {
            LOG.warn("{} may have another name on {}", reservation.hostName(), network, e);
        }
    }

    private Path reservationFile() {
        return folder.resolve("dnsmasq.hosts");
    }

    /// Returns the IPv4 leases. Their lines hold expiry, MAC address, IP address, host name and
    /// client ID; other lines are skipped.
    List<Bridges.Lease> leases() {
        var file = leaseFile();
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream()
                            .map(line -> line.split(" ", -1))
                            .filter(words -> words.length == 5 && words[2].contains("."))
                            .map(words ->
                                    new Bridges.Lease(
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
        return folder.resolve("dnsmasq.leases");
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
                .filter(words ->
                        List.of(words).contains("--conf-file=" + folder.resolve("dnsmasq.conf")))
                .isPresent();
    }

    private Path pidFile() {
        return folder.resolve("dnsmasq.pid");
    }
}
