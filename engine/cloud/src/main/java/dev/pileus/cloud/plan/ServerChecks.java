package dev.pileus.cloud.plan;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Product;
import dev.pileus.client.HostAddress;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Compares each server with the others, and with the cluster to which it would be added.
final class ServerChecks {
    /// The clock difference above which a server is refused: members would take each other's
    /// heartbeats for late.
    private static final Duration CLOCK_ERROR = Duration.ofSeconds(5);

    /// The clock difference above which a warning is shown, because Ceph's monitors warn above it.
    private static final Duration CLOCK_WARNING = Duration.ofMillis(50);

    /// Matches the server names that all daemons and Ceph accept, and that need no escaping in a
    /// shell or URL.
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,62}");

    private final List<ServerProbe> servers;
    private final Optional<ClusterFacts> cluster;
    private final SharedDisks sharedDisks;

    ServerChecks(
            List<ServerProbe> servers, Optional<ClusterFacts> cluster, SharedDisks sharedDisks) {
        this.sharedDisks = sharedDisks;
        this.servers = servers;
        this.cluster = cluster;
    }

    /// Returns the problems found with a server, errors first.
    List<Notice> of(ServerProbe server) {
        var found = new ArrayList<Notice>();
        server.failure().ifPresent(found::add);
        server.report()
                .ifPresent(report -> {
                    found.addAll(report.problems());
                    name(report).ifPresent(found::add);
                    otherSetup(report).ifPresent(found::add);
                    clock(server).ifPresent(found::add);
                    found.addAll(connections(server));
                    for (var disk : report.disks()) {
                        sharedDisks.warning(report.name(), disk).ifPresent(found::add);
                    }
                });
        server.daemon()
                .ifPresent(daemon -> {
                    version(daemon).ifPresent(found::add);
                    data(server, daemon).ifPresent(found::add);
                    apiPort(server, daemon).ifPresent(found::add);
                });
        found.sort(Comparator.comparing(Notice::level).reversed());
        return found;
    }

    private Optional<Notice> name(HostReport report) {
        var name = report.name();
        if (!NAME.matcher(name).matches() || name.equals("none") || name.equals("localhost")) {
            return Optional.of(Notice.error("plan.check.name", name));
        }
        boolean twice =
                servers.stream().filter(other -> other.name().equalsIgnoreCase(name)).count() > 1;
        boolean taken =
                report.unfinished().isEmpty()
                        && report.daemon()
                                .filter(daemon -> !daemon.memberName().isEmpty())
                                .isEmpty()
                        && cluster.flatMap(facts -> facts.member(name)).isPresent();
        return twice || taken
                ? Optional.of(Notice.error("plan.check.nameTaken", name))
                : Optional.empty();
    }

    /// Returns an error if the server's unfinished set-up has already put it in a different
    /// cluster, since two clusters cannot be merged.
    private Optional<Notice> otherSetup(HostReport report) {
        var first =
                servers.stream()
                        .filter(ServerProbe::hasBegun)
                        .flatMap(one -> one.daemon().stream())
                        .map(HostReport.Daemon::fingerprint)
                        .findFirst();
        var expected = cluster.map(ClusterFacts::fingerprint).or(() -> first);
        return report.daemon()
                .filter(daemon -> report.unfinished().isPresent() && !daemon.memberName().isEmpty())
                .filter(daemon -> !expected.equals(Optional.of(daemon.fingerprint())))
                .map(_ -> Notice.error("plan.check.otherSetup"));
    }

    private Optional<Notice> version(HostReport.Daemon daemon) {
        var own = title(daemon.product(), daemon.version());
        var expected =
                cluster.map(facts -> title(facts.product(), facts.version()))
                        .orElseGet(this::usualVersion);
        return own.equals(expected)
                ? Optional.empty()
                : Optional.of(Notice.error("plan.check.version", own, expected));
    }

    /// Returns the product and version that most servers run; on a tie, the one that comes first.
    private String usualVersion() {
        var all =
                servers.stream()
                        .flatMap(one -> one.daemon().stream())
                        .map(daemon -> title(daemon.product(), daemon.version()))
                        .toList();
        return Collections.max(
                all, Comparator.comparingInt(one -> Collections.frequency(all, one)));
    }

    private static String title(Product product, String version) {
        return (product.title() + " " + version).strip();
    }

    private static Optional<Notice> data(ServerProbe server, HostReport.Daemon daemon) {
        if (server.hasBegun()) {
            return Optional.of(Notice.info("plan.check.begun"));
        }
        if (!daemon.memberName().isEmpty()) {
            return Optional.of(Notice.error("plan.check.clustered", daemon.memberName()));
        }
        return daemon.holdings().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Notice.error("plan.check.holdings", NameList.some(daemon.holdings())));
    }

    private static Optional<Notice> apiPort(ServerProbe server, HostReport.Daemon daemon) {
        var port =
                HostAddress.tryParse(daemon.listensOn().replaceFirst("^:", "0.0.0.0:"))
                        .map(HostAddress::port);
        if (port.equals(Optional.of(Ports.API))) {
            return Optional.empty();
        }
        if (server.busyPorts().contains(Ports.API)) {
            return Optional.of(Notice.error("plan.check.portBusy", Integer.toString(Ports.API)));
        }
        return port.map(_ ->
                Notice.warning(
                        "plan.check.portMoves", daemon.listensOn(), Integer.toString(Ports.API)));
    }

    /// Checks a server's clock against the server with the median clock, or against this computer
    /// if only one server has reported.
    private Optional<Notice> clock(ServerProbe server) {
        var sorted =
                servers.stream()
                        .filter(one -> one.report().isPresent())
                        .sorted(Comparator.comparing(ServerProbe::clock))
                        .toList();
        var middle = sorted.get(sorted.size() / 2);
        boolean alone = sorted.size() == 1;
        var difference =
                alone
                        ? server.clock().abs().minus(server.uncertainty())
                        : server.clock()
                                .minus(middle.clock())
                                .abs()
                                .minus(server.uncertainty())
                                .minus(middle.uncertainty());
        double seconds = difference.toMillis() / 1000.0;
        if (alone) {
            return Optional.of(Notice.warning("plan.check.clockAlone", seconds))
                    .filter(_ -> difference.compareTo(CLOCK_ERROR) > 0);
        }
        if (difference.compareTo(CLOCK_ERROR) > 0) {
            return Optional.of(Notice.error("plan.check.clock", seconds, middle.name()));
        }
        return Optional.of(Notice.warning("plan.check.clock", seconds, middle.name()))
                .filter(_ -> difference.compareTo(CLOCK_WARNING) > 0);
    }

    private List<Notice> connections(ServerProbe server) {
        var found = new ArrayList<Notice>();
        var blocked =
                servers.stream()
                        .filter(other ->
                                other.unreachable()
                                        .getOrDefault(server.address(), List.of())
                                        .contains(Ports.API))
                        .map(ServerProbe::name)
                        .toList();
        if (!blocked.isEmpty()) {
            found.add(
                    Notice.error(
                            "plan.check.unreachable",
                            NameList.some(blocked),
                            Integer.toString(Ports.API)));
        }
        var members =
                cluster.stream()
                        .flatMap(facts -> facts.members().stream())
                        .filter(member -> cannotReach(server, member))
                        .map(ClusterMember::serverName)
                        .toList();
        if (!members.isEmpty()) {
            found.add(Notice.error("plan.check.membersUnreachable", NameList.some(members)));
        }
        return found;
    }

    private static boolean cannotReach(ServerProbe server, ClusterMember member) {
        return HostAddress.tryParse(member.url().replace("https://", ""))
                .filter(address ->
                        server.unreachable()
                                .getOrDefault(address.host(), List.of())
                                .contains(address.port()))
                .isPresent();
    }
}
