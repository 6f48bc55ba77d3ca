package dev.pileus.model.internal.join.server;

import dev.pileus.base.internal.PackagedText;
import dev.pileus.base.internal.ShellWords;
import dev.pileus.base.internal.Subnet;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.internal.diagnosis.evidence.DaemonHosts;
import dev.pileus.model.internal.diagnosis.evidence.HostState.Dial;
import dev.pileus.model.internal.repair.HostRoute;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.rolling.HostAccess;
import dev.pileus.model.rolling.internal.HostSettings;
import dev.pileus.model.rolling.internal.MemberPlaceholders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a shell shows of a running daemon's host, beyond its API: the content of disks and folders,
/// and the addresses that it reaches.
///
/// @param output that of `host-view.sh`; empty without a shell on that very host
public record HostView(String output) {
    public static final HostView NONE = new HostView("");

    private static final Logger LOG = LoggerFactory.getLogger(HostView.class);
    private static final String SCRIPT = PackagedText.read(HostView.class, "host-view.sh");
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(40);

    /// What is at a path.
    public enum Content {
        UNKNOWN,
        ABSENT,
        /// A folder without entries.
        EMPTY,
        /// A file, or a folder with entries that is no pool.
        FILES,
        /// A folder with the layout of a storage pool.
        POOL,
        /// A disk without a known signature.
        BLANK,
        /// A disk with a file system, a partition table or another signature.
        FORMATTED,
        /// A disk that is mounted, read-only or part of another device.
        BUSY;

        public boolean holdsNothing() {
            return this == ABSENT || this == EMPTY || this == BLANK;
        }
    }

    /// The state of a path.
    ///
    /// @param format the signature of a disk, or the file system of a folder or of its parent
    public record PathState(Content content, String format) {}

    /// Reads the host of the server that answers on a connection; blocks. A socket tells its host,
    /// and for an address the cluster's host access is used.
    ///
    /// @param member the server's name and address, with which the host access is filled in
    /// @param paths absolute, or relative to the state directory
    public static HostView read(
            ClusterConnection connection,
            DatabaseMember member,
            HostSettings access,
            List<HostAddress> peers,
            List<String> paths) {
        var daemon = connection.api().server().get().environment();
        var arguments = new ArrayList<String>();
        arguments.add(Long.toString(daemon.serverPid()));
        arguments.add(daemon.certificate().replaceAll("\\s", ""));
        arguments.add(
                peers.stream()
                        .map(HostView::word)
                        .filter(word -> word.matches("[\\w.:/-]+"))
                        .collect(Collectors.joining(" ")));
        arguments.addAll(paths);
        var script =
                "set -- %s\n{\n%s\n} < /dev/null\n"
                        .formatted(
                                arguments.stream()
                                        .map(ShellWords::quoted)
                                        .collect(Collectors.joining(" ")),
                                SCRIPT);
        var hosts =
                new DaemonHosts(
                        accessTo(connection, member, access), new HostRoute(connection.route()));
        try {
            return new HostView(hosts.run(member, "sh -s", script, READ_TIMEOUT));
        } catch (FailedException noShell) {
            LOG.debug("No shell on the host of {}: {}", member.name(), noShell.getMessage());
            return NONE;
        }
    }

    private static HostSettings accessTo(
            ClusterConnection connection, DatabaseMember member, HostSettings saved) {
        if (!(connection.api().firstEndpoint() instanceof Endpoint.Unix socket)) {
            return saved;
        }
        var host =
                socket.remote()
                        .map(remote ->
                                new HostAccess.Host(
                                        HostAccess.Way.SSH,
                                        String.join(" ", remote.host().arguments())))
                        .orElse(new HostAccess.Host(HostAccess.Way.THIS_COMPUTER, ""));
        return saved.with(
                new MemberPlaceholders(member.name(), member.url()), host, saved.stateDirectory());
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

    /// Returns the addresses on which other programs than the daemon listen.
    public List<String> listeners() {
        return all("listener").toList();
    }

    /// Returns how a connection from the host to an address has ended; empty if it was not tried.
    public Optional<Dial> dial(HostAddress peer) {
        return Stream.of(Dial.values())
                .filter(result -> all("peer").anyMatch((word(peer) + " " + result)::equals))
                .findFirst();
    }

    private static String word(HostAddress peer) {
        return peer.host() + "/" + peer.port();
    }

    private Stream<String> all(String key) {
        var prefix = "pileus:" + key + " ";
        return output.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()));
    }
}
