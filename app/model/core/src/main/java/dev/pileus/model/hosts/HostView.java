package dev.pileus.model.hosts;

import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ProxySettings;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a shell shows of a running daemon's host, beyond its API: the content of disks, folders and
/// datasets, and the addresses that it reaches.
///
/// @param output that of `host-view.sh`; empty without a shell on that very host
public record HostView(String output) {
    public static final HostView NONE = new HostView("");

    /// What is at a path.
    public enum Content {
        UNKNOWN,
        ABSENT,
        /// A folder without entries, or a dataset without files, children and snapshots.
        EMPTY,
        /// A file, or a folder or dataset that holds something and is no pool.
        FILES,
        /// A folder or dataset with the layout of a storage pool.
        POOL,
        /// A disk without a known signature.
        BLANK,
        /// A disk with a file system, a partition table or another signature.
        FORMATTED,
        /// A disk that is read-only, or that anything uses as a whole or in part.
        BUSY;

        public boolean holdsNothing() {
            return this == ABSENT || this == EMPTY || this == BLANK;
        }
    }

    /// The state of a path.
    ///
    /// @param fileSystem that of an empty folder, or of the parent of a missing one
    public record PathState(Content content, String fileSystem) {}

    /// A file system, partition table or other mark on a disk or on one of its partitions.
    ///
    /// @param type as `blkid` names it, such as `ext4`, `gpt` or `zfs_member`
    /// @param label may be empty; that of a `zfs_member` is the name of its zpool
    public record Signature(String type, String uuid, String label) {}

    /// What a daemon needs, and a host may lack.
    public enum Need {
        DNSMASQ,
        IPV6,
        /// 65,536 IDs for root in `/etc/subuid` and `/etc/subgid`.
        ID_RANGE,
        /// 64 MiB on the file system of the database.
        ROOM
    }

    /// A socket of another program than the daemon.
    ///
    /// @param address as `ss` prints it, such as `*:53` or `0.0.0.0%virbr0:67`
    /// @param program empty if it is not known
    public record Listener(String address, String program) {}

    /// Returns the path under which a ZFS dataset is read.
    public static String dataset(String name) {
        return "zfs:" + name;
    }

    /// Returns the daemon's state directory; empty if the host was not read.
    public Optional<String> directory() {
        return all("directory").findFirst();
    }

    public PathState at(String path) {
        return all("path")
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3 && words[2].equals(path))
                .map(words -> new PathState(Content.valueOf(words[0]), words[1]))
                .findFirst()
                .orElse(new PathState(Content.UNKNOWN, ""));
    }

    /// Returns the signatures of a disk and of its partitions.
    public List<Signature> signatures(String disk) {
        return all("signature", disk)
                .map(line -> line.split("\t", 3))
                .map(fields -> new Signature(fields[0], fields[1], fields[2]))
                .toList();
    }

    /// Returns a line that changes when a disk is formatted, or one with other data takes its path.
    public String identity(String disk) {
        if (at(disk).content() == Content.UNKNOWN) {
            return disk + " ";
        }
        var marks = signatures(disk).stream().map(mark -> mark.type() + "=" + mark.uuid()).toList();
        return disk + " " + (marks.isEmpty() ? "-" : String.join(" ", marks));
    }

    /// Returns the mount points, devices and programs that use a disk. A busy disk may have none,
    /// since the kernel does not name what has claimed it.
    public List<String> users(String disk) {
        return all("user", disk).toList();
    }

    /// Returns whether a disk that is not [Content#BUSY] is known to be unused. That takes `perl`
    /// or `python3` on the host.
    public boolean findsAllUses() {
        return directory().isPresent() && all("untested").findAny().isEmpty();
    }

    /// Returns the addresses of each network interface, by its name.
    public Map<String, List<Subnet>> interfaces() {
        var found = new TreeMap<String, List<Subnet>>();
        for (var line : all("interface").toList()) {
            var words = List.of(line.split(" ", 2));
            var addresses = found.computeIfAbsent(words.getFirst(), _ -> new ArrayList<>());
            Subnet.parse(words.getLast()).ifPresent(addresses::add);
        }
        return found;
    }

    /// Returns the TCP sockets on which other programs listen.
    public List<Listener> listeners() {
        return sockets("listener");
    }

    /// Returns the UDP sockets of other programs.
    public List<Listener> receivers() {
        return sockets("receiver");
    }

    private List<Listener> sockets(String key) {
        return all(key).map(line -> (line + " ").split(" ", -1))
                .map(words -> new Listener(words[0], words[1]))
                .toList();
    }

    public boolean lacks(Need need) {
        return all("lacks").anyMatch(need.name()::equals);
    }

    /// Returns whether the firewall drops incoming or forwarded packets by default, and has no rule
    /// that names an interface.
    public boolean filters(String name) {
        return all("dropping").findAny().isPresent()
                && all("ruled")
                        .noneMatch(rule ->
                                rule.endsWith("*")
                                        ? name.startsWith(rule.replace("*", ""))
                                        : name.equals(rule));
    }

    /// Returns the proxy in the daemon's environment, without its credentials.
    public ProxySettings proxy() {
        return ProxySettings.from(
                all("variable")
                        .map(line -> line.split("=", 2))
                        .collect(
                                Collectors.toMap(
                                        pair -> pair[0], pair -> pair[1], (first, _) -> first)));
    }

    /// Returns whether a folder exists, and the daemon does not see it or cannot write to it.
    public boolean isUnwritable(String folder) {
        return all("unwritable").anyMatch(folder::equals);
    }

    /// Returns whether a path lies on a mount that forbids programs.
    public boolean isNoexec(String path) {
        return all("noexec").anyMatch(path::equals);
    }

    /// Returns what the name of a peer means on the host.
    public List<InetAddress> resolved(HostAddress peer) {
        return after("pileus:resolved " + peer.host() + " ")
                .flatMap(text -> IpLiterals.parse(text).stream())
                .toList();
    }

    /// Returns how a connection from the host to an address has ended; empty if it was not tried.
    public Optional<Dial> dial(HostAddress peer) {
        return Stream.of(Dial.values())
                .filter(result -> all("peer").anyMatch((word(peer) + " " + result)::equals))
                .findFirst();
    }

    static String word(HostAddress peer) {
        return peer.host() + "/" + peer.port();
    }

    private Stream<String> all(String key) {
        return after("pileus:" + key + " ");
    }

    private Stream<String> all(String key, String disk) {
        return after("pileus:" + key + " " + disk + "\t");
    }

    private Stream<String> after(String prefix) {
        return output.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()));
    }
}
