package dev.pileus.model.repair.evidence;

import dev.pileus.api.Product;
import dev.pileus.base.PackagedText;
import dev.pileus.base.ShellWords;
import dev.pileus.base.VersionNumber;
import dev.pileus.client.HostAddress;
import dev.pileus.model.hosts.Dial;
import dev.pileus.model.hosts.OwnAddress;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a member's host shows about its daemon: the parsed output of `host-state.sh`. A value that
/// the host could not tell is absent.
public final class HostState implements HostReading {
    private static final String SCRIPT = PackagedText.read(HostState.class, "host-state.sh");
    private static final Pattern LINE = Pattern.compile("pileus:(\\w+) (.*)");
    private static final Pattern LISTENER =
            Pattern.compile("(\\S+):\\d+ users:\\(\\(\"([^\"]*)\",pid=(\\d{1,9}).*");

    private final Map<String, List<String>> values = new HashMap<>();
    private final Set<HostAddress> ownAddresses;
    private final Optional<DaemonUnit> unit;
    private final DaemonLog log;

    /// The room on the file system of the database, including the part that is reserved for root.
    public record Space(long bytes, boolean hasInodes) {}

    /// A process that listens on the member's port.
    ///
    /// @param host the bound address as `ss` prints it
    public record Listener(String host, String program, long pid) {}

    /// The daemon's process.
    ///
    /// @param isSuspended whether a signal or a debugger has stopped it
    /// @param hasStarted whether it has had the time that a start takes
    public record DaemonProcess(long pid, boolean isSuspended, boolean hasStarted) {}

    public HostState(String output) {
        output.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .forEach(line ->
                        values.computeIfAbsent(line.group(1), _ -> new ArrayList<>())
                                .add(line.group(2)));
        ownAddresses = OwnAddress.parse(output);
        unit = DaemonUnit.parse(all("unit"));
        var now = Instant.ofEpochSecond(number("time").orElse(0L));
        log =
                unit.map(known -> DaemonLog.ofJournal(all("journal"), known, now))
                        .filter(journal -> !journal.entries().isEmpty())
                        .orElseGet(() -> DaemonLog.ofFile(all("file"), now));
    }

    /// Returns the script that reads a host, for the standard input of `sh`.
    ///
    /// @param peers the addresses to which the host tries to connect
    /// @param directories where the daemon's state may be
    static String script(HostAddress member, List<HostAddress> peers, List<String> directories) {
        var dialled =
                peers.stream()
                        .map(HostState::word)
                        .filter(word -> word.matches("[\\w.:/-]+"))
                        .collect(Collectors.joining(" "));
        var arguments =
                Stream.concat(Stream.of(member.toString(), dialled), directories.stream())
                        .map(ShellWords::quoted)
                        .collect(Collectors.joining(" "));
        return "set -- %s\n{\n%s\n%s\n} < /dev/null\n"
                .formatted(arguments, SCRIPT, OwnAddress.command("."));
    }

    private static String word(HostAddress peer) {
        return peer.host() + "/" + peer.port();
    }

    /// Returns the daemon's state directory; empty if none was found.
    public String directory() {
        return String.join("", all("directory"));
    }

    public Product product() {
        return Stream.of(Product.values())
                .filter(product -> all("product").contains(product.name()))
                .findFirst()
                .orElseThrow();
    }

    /// Returns the cluster addresses in the host's own database, which identify its member.
    public Set<HostAddress> ownAddresses() {
        return ownAddresses;
    }

    /// Returns the process that has the member's database open.
    public Optional<Long> pid() {
        return number("pid");
    }

    public Optional<DaemonProcess> process() {
        return all("process").stream()
                .filter(line -> line.matches("\\S -?\\d{1,12}"))
                .findFirst()
                .flatMap(line ->
                        pid().map(pid ->
                                new DaemonProcess(
                                        pid,
                                        line.matches("[Tt] .*"),
                                        Long.parseLong(line.substring(2))
                                                > DaemonUnit.START_TIME.toSeconds())));
    }

    /// Returns the version of a running LXD, which does not tell it while it waits for an update.
    public Optional<VersionNumber> version() {
        return VersionNumber.find(String.join(" ", all("version")));
    }

    /// Returns the time by the host's clock at which it was read.
    public Instant time() {
        return log.readAt();
    }

    /// Returns a disk that the state directory is meant to lie on, and that is not mounted.
    public Optional<String> unmounted() {
        return all("unmounted").stream().findFirst();
    }

    /// Returns a path of the database that root cannot write to.
    public Optional<String> readOnly() {
        return all("readonly").stream().findFirst();
    }

    public boolean lacksLocalDatabase() {
        return all("local").contains("MISSING");
    }

    /// Returns whether the disk fails to deliver the local database.
    public boolean hasUnreadableDisk() {
        return all("local").contains("UNREADABLE");
    }

    /// Returns the latest words of systemd about what it could not do for the daemon's unit.
    public Optional<String> managerError() {
        return all("manager").stream().findFirst();
    }

    /// Returns `server` or `cluster` if that certificate and its key do not belong together. That
    /// takes `openssl` on the host.
    public Optional<String> brokenPair() {
        return all("badpair").stream().findFirst();
    }

    /// Returns the parts of the Raft log that the daemon has set aside as damaged.
    public List<String> corruptFiles() {
        return all("corrupt");
    }

    public Optional<DaemonUnit> unit() {
        return unit;
    }

    /// Returns whether no daemon runs, and systemd is not about to start one.
    public boolean isStopped() {
        return pid().isEmpty()
                && unit.filter(known ->
                                known.hasProcess() || known.state().endsWith("/auto-restart"))
                        .isEmpty();
    }

    public DaemonLog log() {
        return log;
    }

    public Optional<Space> space() {
        return all("space").stream()
                .filter(line -> line.matches("\\d{1,12} \\d{1,7} \\S+ \\S+"))
                .map(line -> line.split(" ", -1))
                .findFirst()
                // A file system without a fixed number of inodes reports none at all.
                .map(figures ->
                        new Space(
                                Long.parseLong(figures[0]) * Long.parseLong(figures[1]),
                                !figures[2].equals("0") || figures[3].equals("0")));
    }

    /// Returns the bytes that the database takes.
    public Optional<Long> databaseSize() {
        return number("size").map(kibibytes -> kibibytes * 1024);
    }

    /// Returns whether the copy of the cluster's database holds the member's identity, as our
    /// engine's does.
    public boolean hasReplicaIdentity() {
        return values.containsKey("identity");
    }

    /// Returns the beginning of the statements that wait in `patch.global.sql` for the daemon's
    /// next start.
    public Optional<String> patch() {
        return Optional.of(String.join("\n", all("patch")))
                .filter(text -> !text.isEmpty())
                .map(text -> text.substring(1));
    }

    /// Returns whether the admin tool could change the local database by opening it: it runs a
    /// waiting patch, and may be newer than the last daemon.
    boolean mayMigrate() {
        return pid().isEmpty() || awaitsRestart();
    }

    /// Returns whether the daemon's next start runs a newer program, or patches the local database.
    public boolean awaitsRestart() {
        return values.containsKey("pending");
    }

    /// Returns whether the host keeps both pairs of a renewal of its `server.crt`.
    public boolean hasUnfinishedRenewal() {
        return values.containsKey("renewal");
    }

    /// Returns the IP addresses of the host's interfaces.
    public List<InetAddress> addresses() {
        return ips("address");
    }

    /// Returns what the member's address means on the host, if it is a name.
    public List<InetAddress> resolved() {
        return ips("resolved");
    }

    private List<InetAddress> ips(String key) {
        return all(key).stream()
                .flatMap(text -> HostAddress.tryParse(text).flatMap(HostAddress::ip).stream())
                .toList();
    }

    /// Returns the processes that receive the connections to an address with the member's port.
    public List<Listener> listenersAt(HostAddress address) {
        var covering =
                Set.of(
                        "*",
                        "0.0.0.0",
                        "[::]",
                        address.host(),
                        "[" + address.host() + "]",
                        "[::ffff:" + address.host() + "]");
        return all("listener").stream()
                .map(LISTENER::matcher)
                .filter(Matcher::matches)
                .map(line ->
                        new Listener(line.group(1), line.group(2), Long.parseLong(line.group(3))))
                .filter(listener -> covering.contains(listener.host()))
                .toList();
    }

    /// Returns the certificate with which the member logs in to the others.
    public Optional<X509Certificate> serverCertificate() {
        return certificate("server");
    }

    public Optional<X509Certificate> clusterCertificate() {
        return certificate("cluster");
    }

    /// Returns the result of connecting to another member; empty if that was not tried.
    public Optional<Dial> dial(HostAddress peer) {
        return Stream.of(Dial.values())
                .filter(result -> all("peer").contains(word(peer) + " " + result))
                .findFirst();
    }

    private Optional<X509Certificate> certificate(String key) {
        return PortReading.parse(String.join("\n", all(key)));
    }

    private Optional<Long> number(String key) {
        return all(key).stream()
                .filter(text -> text.matches("\\d{1,12}"))
                .map(Long::valueOf)
                .findFirst();
    }

    private List<String> all(String key) {
        return values.getOrDefault(key, List.of());
    }
}
