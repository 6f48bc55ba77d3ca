package dev.pileus.model.join;

import dev.pileus.api.HostDevices;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.hosts.HostShell;
import dev.pileus.model.join.check.AddressChecks;
import dev.pileus.model.join.check.DaemonChecks;
import dev.pileus.model.join.check.IdentityChecks;
import dev.pileus.model.join.check.InterfaceChecks;
import dev.pileus.model.join.check.JoinCheck;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.check.KeyChoice;
import dev.pileus.model.join.check.PoolChecks;
import dev.pileus.model.join.check.PoolSetup;
import dev.pileus.model.join.check.UsualSources;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.HostPaths;
import dev.pileus.model.join.data.InstanceFile;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.join.server.ServerSurvey;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Asks the server, the members and their hosts. It makes no token, and leaves the hosts as it
/// found them unless the user has allowed a scan.
///
/// @param former the records whose data is looked for on the server's disks
record ServerInspection(
        MembershipRequest request,
        Sources sources,
        ClusterImage cluster,
        Optional<MemberRecords> former,
        HostPaths needed) {

    private static final int MOST_OTHERS = 6;

    ServerReview read(ClusterConnection opened, ClusterImage image) {
        var target = request.target();
        var usual =
                former.isPresent() ? UsualSources.NONE : UsualSources.read(api(), cluster, image);
        var given = KeyChoice.of(cluster, usual.addTo(defaults()), target.chosen());
        var devices = Reads.attempt(() -> opened.api().server().devices(""));
        var shell = HostShell.ofServer(sources.hostSettings(), opened, target.name());
        var host =
                shell.view(
                        AddressChecks.peers(cluster),
                        paths(devices.orElse(HostDevices.NONE), given));
        var keys =
                host.directory()
                        .map(state -> given.withoutDefaultSources(cluster, state))
                        .orElse(given);
        var server = ServerSurvey.read(opened.api(), image, devices, host);
        var checks = new ArrayList<>(identity(opened));
        withoutShell(shell, target.name()).ifPresent(checks::add);
        var address = address(server);
        checks.addAll(
                address.map(known -> routes(new AddressChecks(cluster, server, known), shell))
                        .orElse(List.of(Topic.of("address").obstacle("addressNeeded"))));
        checks.addAll(new DaemonChecks(cluster, server).all());
        var scanner =
                new PoolScanner(
                        opened.api(), shell, host, former, item -> isMendable(server, item));
        var pools = new PoolChecks(cluster, server, keys, former, scanner::scan).all();
        checks.addAll(scanner.checks());
        checks.addAll(keys.unknown());
        checks.addAll(usual.checks(keys));
        pools.forEach(pool -> checks.add(pool.check()));
        checks.addAll(new InterfaceChecks(cluster, server, keys).all());
        return new ServerReview(
                server, keys, address.map(HostAddress::toString).orElse(""), pools, checks);
    }

    /// Returns the paths on the server's host that the checks look at.
    private List<String> paths(HostDevices devices, KeyChoice keys) {
        var paths = new LinkedHashSet<>(List.of(DaemonChecks.CLUSTER_CERTIFICATE));
        devices.storage().disks().forEach(disk -> paths.add(disk.path()));
        for (var pool : OwnKeys.pools(cluster)) {
            paths.addAll(PoolSetup.paths(pool, keys.effective().of(Owner.POOL, pool.name())));
        }
        paths.addAll(needed.all());
        return List.copyOf(paths);
    }

    private Optional<HostAddress> address(ServerSurvey server) {
        var typed = request.target().address();
        return typed.isBlank()
                ? server.suggestAddress(
                        former.flatMap(records -> HostAddress.tryParse(records.address())),
                        AddressChecks.peers(cluster))
                : HostAddress.tryParse(typed);
    }

    private static Optional<JoinCheck> withoutShell(HostShell shell, String member) {
        return shell.failure()
                .map(reason -> Topic.of("hostAccess").warning("noShell", member, reason));
    }

    private boolean isMendable(ServerSurvey server, DataItem item) {
        return server.endpoint() instanceof Endpoint.Unix
                && server.host().directory().isPresent()
                && InstanceFile.compose(api(), cluster, request.target().name(), item).isPresent();
    }

    /// Returns the former member's keys. A shared pool has the same ones on all members.
    private OwnKeys defaults() {
        var keys = former.map(MemberRecords::keys).orElse(OwnKeys.NONE);
        for (var pool : OwnKeys.pools(cluster)) {
            if (cluster.capabilities().storage().isShared(pool)) {
                keys =
                        keys.with(
                                Owner.POOL,
                                pool.name(),
                                api().storagePools().getAt(contact(), pool.name()).config());
            }
        }
        return keys;
    }

    private List<JoinCheck> identity(ClusterConnection opened) {
        var checks =
                new IdentityChecks(
                        cluster,
                        opened.server(),
                        request.target().name(),
                        request instanceof MembershipRequest.Replace);
        var asked =
                cluster.members().stream()
                        .filter(member -> !member.isSilent())
                        .map(MemberImage::name)
                        .toList();
        var answers =
                Reads.byKey(
                        asked, member -> Reads.attempt(() -> api().server().get(member).value()));
        var before = api().server().getDated("").date();
        var clock =
                IdentityChecks.clock(
                        before,
                        opened.api().server().getDated("").date(),
                        api().server().getDated("").date());
        return List.of(
                checks.version(answers),
                checks.freeName(),
                checks.certificate(),
                checks.validity(before.orElseGet(sources.clock()::instant)),
                clock);
    }

    private List<JoinCheck> routes(AddressChecks checks, HostShell shell) {
        var own =
                checks.own(
                        request instanceof MembershipRequest.Replace
                                ? request.target().name()
                                : "");
        if (own.isObstacle()) {
            return List.of(own, checks.outbound());
        }
        var member =
                HostShell.ofMember(
                        sources.connection(), sources.hostSettings(), cluster, contact());
        var address = List.of(checks.address());
        var seen = member.view(address, List.of());
        var found = new ArrayList<>(List.of(own, checks.outbound()));
        if (checks.address().ip().isEmpty()) {
            found.add(checks.name(shell.view(address, List.of()), contact(), seen));
        }
        found.add(checks.inbound(contact(), seen));
        withoutShell(member, contact()).ifPresent(found::add);
        found.addAll(Reads.each(otherDatabaseMembers(), other -> inbound(checks, other).stream()));
        return found;
    }

    /// A firewall may let in some members only, and those with the database need the way most.
    private List<String> otherDatabaseMembers() {
        return cluster.members().stream()
                .filter(other ->
                        other.answers()
                                && other.member().database()
                                && !other.name().equals(contact()))
                .map(MemberImage::name)
                .limit(MOST_OTHERS)
                .toList();
    }

    /// Returns an obstacle if a member's host was read, and does not reach the server.
    private Optional<JoinCheck> inbound(AddressChecks checks, String member) {
        return Reads.attempt(() ->
                        HostShell.ofMember(
                                sources.connection(), sources.hostSettings(), cluster, member))
                .map(shell ->
                        checks.inbound(member, shell.view(List.of(checks.address()), List.of())))
                .filter(JoinCheck::isObstacle);
    }

    private String contact() {
        return cluster.server().environment().serverName();
    }

    private ServerApi api() {
        return sources.connection().api();
    }
}
