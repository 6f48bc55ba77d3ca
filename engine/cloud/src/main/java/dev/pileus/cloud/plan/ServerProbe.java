package dev.pileus.cloud.plan;

import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of probing one server (report, clock and ports), before it is compared with the
/// other servers.
///
/// @param failure the error that ended the probing
/// @param clock how far its clock is ahead of this computer's
/// @param uncertainty the possible error of `clock`, in either direction
/// @param busyPorts those of the cluster's ports that a program holds
/// @param unreachable by address, the ports to which it cannot connect
record ServerProbe(
        FoundServer server,
        Optional<HostReport> report,
        Optional<Notice> failure,
        Duration clock,
        Duration uncertainty,
        List<Integer> busyPorts,
        Map<String, List<Integer>> unreachable) {
    private static final List<Integer> PORTS =
            Stream.concat(Stream.of(Ports.API, Ports.SERVICE), Ports.CEPH.stream()).toList();

    /// Inspects the servers, and tests the connections from each to all other servers and to the
    /// given cluster members.
    static List<ServerProbe> take(
            List<FoundServer> servers, List<HostAddress> members, InstantSource time) {
        var inspected = EachServer.map(servers, server -> inspect(server, time));
        var listening = EachServer.map(inspected, one -> one.then(ServerProbe::listen));
        var addresses =
                listening.stream()
                        .filter(one -> one.failure.isEmpty())
                        .map(ServerProbe::address)
                        .toList();
        var probed = EachServer.map(listening, one -> one.then(it -> it.probe(addresses, members)));
        return EachServer.map(probed, one -> one.then(ServerProbe::stopListening));
    }

    String address() {
        return server.address();
    }

    String name() {
        return report.map(HostReport::name).orElse(address());
    }

    Optional<HostReport.Daemon> daemon() {
        return report.flatMap(HostReport::daemon);
    }

    /// Returns whether an unfinished set-up has already made this server a cluster member.
    boolean hasBegun() {
        return report.flatMap(HostReport::unfinished).isPresent()
                && daemon().filter(daemon -> !daemon.memberName().isEmpty()).isPresent();
    }

    private static ServerProbe inspect(FoundServer server, InstantSource time) {
        var blank =
                new ServerProbe(
                        server,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ZERO,
                        Duration.ZERO,
                        List.of(),
                        Map.of());
        return blank.then(_ -> {
            var report = server.host().host().inspect();
            var before = time.instant();
            var told = server.host().host().clock();
            var oneWay = Duration.between(before, time.instant()).dividedBy(2);
            var clock = Duration.between(before.plus(oneWay), told);
            return new ServerProbe(
                    server,
                    Optional.of(report),
                    Optional.empty(),
                    clock,
                    oneWay,
                    List.of(),
                    Map.of());
        });
    }

    private ServerProbe listen() {
        var busy = server.host().host().listen(PORTS);
        return new ServerProbe(server, report, failure, clock, uncertainty, busy, unreachable);
    }

    private ServerProbe probe(List<String> addresses, List<HostAddress> members) {
        var host = server.host().host();
        var others = addresses.stream().filter(other -> !other.equals(address())).toList();
        var closed = new HashMap<>(host.probe(others, PORTS));
        members.stream()
                .filter(member -> !addresses.contains(member.host()))
                .collect(
                        Collectors.groupingBy(
                                HostAddress::port,
                                Collectors.mapping(HostAddress::host, Collectors.toList())))
                .forEach((port, hosts) -> closed.putAll(host.probe(hosts, List.of(port))));
        return new ServerProbe(server, report, failure, clock, uncertainty, busyPorts, closed);
    }

    private ServerProbe stopListening() {
        server.host().host().stopListening();
        return this;
    }

    /// Applies the next probing step unless an earlier one has failed, and records its error as
    /// this server's failure.
    private ServerProbe then(UnaryOperator<ServerProbe> step) {
        try {
            return failure.isPresent() ? this : step.apply(this);
        } catch (CloudException e) {
            return new ServerProbe(
                    server,
                    report,
                    Optional.of(e.notice()),
                    clock,
                    uncertainty,
                    busyPorts,
                    unreachable);
        }
    }
}
