package dev.pileus.runtime.network.bridge;

import dev.pileus.base.DurableFiles;
import dev.pileus.domain.networks.Reservation;
import dev.pileus.domain.networks.StaticLease;
import dev.pileus.runtime.FileModes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files that tell dnsmasq the host names and static addresses of MAC addresses.
final class DhcpHosts {
    /// The hosts file with lines of `MAC,address…`, which dnsmasq reads if instances choose their
    /// own names.
    static final String ADDRESSES = "dnsmasq.addresses";

    /// The hosts file with both the static addresses and the name of each MAC address, since
    /// dnsmasq uses only one line per MAC address.
    static final String MERGED = "dnsmasq.merged";

    /// The file of reserved host names, with lines of `MAC,hostname`, oldest first.
    private static final String NAMES = "dnsmasq.hosts";

    /// The file that lists the MAC addresses of the instances' NICs, including those without a
    /// reserved name.
    private static final String NICS = "nics";

    /// Matches `MAC,hostname`, except for names that dnsmasq would parse as a keyword or lease
    /// time.
    private static final Pattern RESERVATION =
            Pattern.compile(
                    "[0-9a-f:]+,(?!(?:ignore|infinite|\\d+[smhdw]?)$)[a-z0-9-]+",
                    Pattern.CASE_INSENSITIVE);

    /// Matches a valid MAC address; clients can write any text to `volatile.NIC.hwaddr`.
    private static final Pattern MAC = Pattern.compile("[0-9a-f]{2}(:[0-9a-f]{2}){5}");

    /// The maximum number of reserved host names that are kept. Older ones belong to deleted
    /// instances, since dnsmasq holds at most 1,000 leases.
    private static final int MAX_NAMES = 2_000;

    private final Path folder;

    DhcpHosts(Path folder) {
        this.folder = folder;
    }

    /// Returns the MAC addresses of the recorded NICs.
    Set<String> reserved() throws IOException {
        var all = new TreeSet<>(read(NICS));
        all.addAll(names().keySet());
        return all;
    }

    /// Returns the reserved host names by MAC address.
    Map<String, String> names() throws IOException {
        return byMac(read(NAMES));
    }

    /// Removes the entries for these MAC addresses from dnsmasq's files of reservations and host
    /// names.
    void release(Set<String> hardwareAddresses) throws IOException {
        for (var file : List.of(NAMES, NICS)) {
            write(
                    file,
                    read(file).stream()
                            .filter(line ->
                                    !hardwareAddresses.contains(
                                            line.split(",", 2)[0].toLowerCase(Locale.ROOT)))
                            .toList());
        }
        merge();
    }

    /// Records a NIC with its host name, and returns whether the files of dnsmasq have changed.
    boolean reserve(Reservation reservation) throws IOException {
        var nics = new TreeSet<>(read(NICS));
        var address = reservation.hardwareAddress().toLowerCase(Locale.ROOT);
        if (MAC.matcher(address).matches() && nics.add(address)) {
            write(NICS, List.copyOf(nics));
        }
        var line = reservation.hardwareAddress() + "," + reservation.hostName();
        var lines = read(NAMES);
        if (!RESERVATION.matcher(line).matches() || lines.contains(line)) {
            return false;
        }
        var others =
                lines.stream()
                        .skip(Math.max(0, lines.size() - MAX_NAMES))
                        .filter(other -> !other.startsWith(reservation.hardwareAddress() + ","));
        write(NAMES, Stream.concat(others, Stream.of(line)).toList());
        merge();
        return true;
    }

    /// Replaces the static addresses, and returns whether the files have changed.
    boolean assign(List<StaticLease> leases) throws IOException {
        var byMac = new TreeMap<String, String>();
        for (var lease : leases) {
            var address =
                    lease.address().contains(":") ? "[" + lease.address() + "]" : lease.address();
            if (MAC.matcher(lease.hardwareAddress()).matches()) {
                byMac.merge(
                        lease.hardwareAddress(), address, (first, second) -> first + "," + second);
            }
        }
        var lines = lines(byMac);
        if (lines.equals(read(ADDRESSES))) {
            return false;
        }
        write(ADDRESSES, lines);
        merge();
        return true;
    }

    /// Writes the hosts file that merges static addresses and names, and creates the addresses-only
    /// file if it is missing.
    void merge() throws IOException {
        var addresses = read(ADDRESSES);
        var byMac = byMac(addresses);
        byMac(read(NAMES))
                .forEach((mac, name) ->
                        byMac.merge(mac, name, (first, second) -> first + "," + second));
        if (Files.notExists(folder.resolve(ADDRESSES))) {
            write(ADDRESSES, addresses);
        }
        write(MERGED, lines(byMac));
    }

    private static Map<String, String> byMac(List<String> lines) {
        var byMac = new TreeMap<String, String>();
        for (var line : lines) {
            var parts = line.split(",", 2);
            if (parts.length == 2) {
                byMac.put(parts[0].toLowerCase(Locale.ROOT), parts[1]);
            }
        }
        return byMac;
    }

    private static List<String> lines(Map<String, String> byMac) {
        return byMac.entrySet().stream()
                .map(entry -> entry.getKey() + "," + entry.getValue())
                .toList();
    }

    private List<String> read(String name) throws IOException {
        var file = folder.resolve(name);
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /// Replaces a file at once, since dnsmasq may still be reading it after the previous change. It
    /// is world-readable, because dnsmasq drops to an unprivileged user.
    private void write(String name, List<String> lines) throws IOException {
        var draft = Files.write(folder.resolve(name + ".new"), lines);
        FileModes.set(draft, "rw-r--r--");
        DurableFiles.rename(draft, folder.resolve(name));
    }
}
