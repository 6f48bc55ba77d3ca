package dev.pileus.model.join;

import dev.pileus.api.HostDevices;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.HostShell;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.check.AddressChecks;
import dev.pileus.model.join.check.IdentityChecks;
import dev.pileus.model.join.check.InterfaceChecks;
import dev.pileus.model.join.check.JoinCheck;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.check.KeyChoice;
import dev.pileus.model.join.check.PoolChecks;
import dev.pileus.model.join.check.PoolSetup;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.join.server.ServerSurvey;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The comparison of a standalone server with the cluster: its version, address, disks and
/// interfaces.
///
/// @param address at which it will join; empty if none is known
public record ServerReview(
        ServerSurvey server,
        KeyChoice keys,
        String address,
        List<PoolSetup> pools,
        List<JoinCheck> checks) {

    /// Returns the disks to offer as the source of a pool.
    public List<HostDevices.Disk> disks() {
        return server.devices().orElse(HostDevices.NONE).storage().disks().stream()
                .filter(disk -> !disk.mounted() && !disk.readOnly())
                .filter(disk -> server.host().at(disk.path()).content() != HostView.Content.BUSY)
                .toList();
    }

    /// Returns the interfaces to offer as the parent of a network.
    public List<String> interfaces() {
        return InterfaceChecks.offered(server);
    }

    /// Asks the server, the members and their hosts. It makes no token, and leaves the hosts as it
    /// found them unless the user has allowed a scan.
    ///
    /// @param former the records whose data is looked for on the server's disks
    record Reader(
            MembershipRequest request,
            Sources sources,
            ClusterImage cluster,
            Optional<MemberRecords> former) {

        ServerReview read(ClusterConnection opened, ClusterImage image) {
            var target = request.target();
            var given = KeyChoice.of(cluster, defaults(), target.chosen());
            var devices = Reads.attempt(() -> opened.api().server().devices(""));
            var paths = new ArrayList<String>();
            devices.orElse(HostDevices.NONE)
                    .storage()
                    .disks()
                    .forEach(disk -> paths.add(disk.path()));
            for (var pool : OwnKeys.pools(cluster)) {
                paths.addAll(PoolSetup.paths(pool, given.effective().of(Owner.POOL, pool.name())));
            }
            var shell = HostShell.ofServer(sources.hostSettings(), opened, target.name());
            var host = shell.view(AddressChecks.peers(cluster), paths);
            var keys =
                    host.directory()
                            .map(state -> given.withoutDefaultSources(cluster, state))
                            .orElse(given);
            var server = ServerSurvey.read(opened.api(), image, devices, host);
            var checks = new ArrayList<>(identity(opened));
            if (shell.lacksSsh()) {
                var missing = new Remark(Tone.CAUTION, new HostReply.SshMissing().reason());
                checks.add(Topic.of("hostAccess").warning(missing));
            }
            var address =
                    target.address().isBlank()
                            ? server.suggestAddress(
                                    former.flatMap(
                                            records -> HostAddress.tryParse(records.address())),
                                    AddressChecks.peers(cluster))
                            : HostAddress.tryParse(target.address());
            checks.addAll(
                    address.map(known -> routes(new AddressChecks(cluster, server, known)))
                            .orElse(List.of(Topic.of("address").obstacle("addressNeeded"))));
            var pools =
                    new PoolChecks(
                                    cluster,
                                    server,
                                    keys,
                                    former,
                                    pool -> scan(opened.api(), pool, shell, host))
                            .all();
            checks.addAll(keys.unknown());
            pools.forEach(pool -> checks.add(pool.check()));
            checks.addAll(new InterfaceChecks(cluster, server, keys).all());
            return new ServerReview(
                    server, keys, address.map(HostAddress::toString).orElse(""), pools, checks);
        }

        /// Scans a pool, and removes the mount point that the server makes for one that it lacks.
        private static RecoveryScan scan(
                ServerApi server, NewStoragePool pool, HostShell shell, HostView before) {
            try {
                return RecoveryScan.of(server, List.of(pool));
            } finally {
                if (!pool.equals(RecoveryScan.known(pool.name()))) {
                    shell.removeScanFolder(before, PoolSources.folder(pool.name()));
                }
            }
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
                            asked,
                            member -> Reads.attempt(() -> api().server().get(member).value()));
            var clock =
                    IdentityChecks.clock(
                            api().server().getDated("").date(),
                            opened.api().server().getDated("").date(),
                            api().server().getDated("").date());
            return List.of(checks.version(answers), checks.freeName(), checks.certificate(), clock);
        }

        private List<JoinCheck> routes(AddressChecks checks) {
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
            return List.of(
                    own,
                    checks.outbound(),
                    checks.inbound(contact(), member.view(List.of(checks.address()), List.of())));
        }

        private String contact() {
            return cluster.server().environment().serverName();
        }

        private ServerApi api() {
            return sources.connection().api();
        }
    }
}
