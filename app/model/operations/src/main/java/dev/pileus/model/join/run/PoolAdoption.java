package dev.pileus.model.join.run;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.api.Profile;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.Project;
import dev.pileus.api.Project.NewProject;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives a standalone server the old member's local pools. A join keeps a pool that the server has,
/// also if it fails. A [TrialImport] checks their volumes while the old member's records still
/// exist, unless it needs what only the cluster has.
///
/// @param created the local pools that hold nothing to adopt
public record PoolAdoption(JoinRun run, List<NewStoragePool> created) implements Task {

    @Override
    public void run(StepContext context) {
        try (var opened = run.openServer()) {
            var server = opened.api();
            var pools = new TreeMap<String, NewStoragePool>();
            run.intent()
                    .from(Origin.DISK)
                    .forEach(item -> pools.put(item.pool(), RecoveryScan.known(item.pool())));
            run.intent().adopted().forEach(pool -> pools.put(pool.name(), pool));
            var present = server.storagePools().list().stream().map(StoragePool::name).toList();
            present.stream()
                    .filter(pools::containsKey)
                    .forEach(new PoolRegistration(server)::guard);
            var trial = new TrialImport(run.intent(), context.withServer(server));
            trial.forgetEarlier();
            created.stream()
                    .filter(pool -> !present.contains(pool.name()))
                    .forEach(server.storagePools()::create);
            // The trial came before the removal, and LXD 5.0 imports nothing after a failed join.
            boolean wasTried =
                    run.cluster().member(run.name()).isEmpty()
                            && present.containsAll(pools.keySet());
            var sources = List.copyOf(pools.values());
            boolean canImport = !sources.isEmpty() && prepare(opened, sources);
            if (canImport && !wasTried) {
                trial.run(sources);
            }
            server.storagePools().list().forEach(pool -> align(server, pool));
        }
        context.readBack().found(ResultFinding.holds(Phrase.of("joining.result.prepared")));
    }

    /// Gives the server the pools and the definitions that their volumes need.
    ///
    /// @return whether it can import the volumes without the cluster
    private boolean prepare(ClusterConnection opened, List<NewStoragePool> pools) {
        var server = opened.api();
        boolean isUpstream =
                Capabilities.of(run.cluster().server()).storage().hasUpstreamPoolTables();
        if (isUpstream) {
            run.intent().adopted().forEach(pool -> register(server, pool));
            mendFiles(opened, pools);
        }
        // A scan names the profiles and networks of a project only once that exists.
        boolean needsCluster = attachesOtherVolumes();
        for (int round = 0; round < 2; round++) {
            var scan = RecoveryScan.of(server, pools);
            requirePlanned(scan);
            for (var missing : scan.missing()) {
                needsCluster |= !provide(server, missing);
            }
        }
        if (needsCluster && isUpstream) {
            return false;
        }
        for (var project : server.projects().list()) {
            definitions()
                    .profile(project.name(), "default")
                    .ifPresent(profile -> copy(server, profile));
        }
        return true;
    }

    /// After a failure the server forgets the adopted pools, so that the next attempt may use
    /// others.
    private void mendFiles(ClusterConnection opened, List<NewStoragePool> pools) {
        try {
            pools.forEach(pool -> new StaleFiles(run, opened).mend(pool.name()));
        } catch (FailedException failure) {
            run.intent().adopted().forEach(new PoolRegistration(opened.api())::forget);
            throw failure;
        }
    }

    /// Finds the source of a pool in the state directory, whose path only a shell tells. The server
    /// fills it in for an empty pool, and a pool with data is where the old member had it.
    private void register(ServerApi server, NewStoragePool pool) {
        var registration = new PoolRegistration(server);
        if (pool.config().containsKey(OwnKeys.SOURCE)) {
            registration.register(pool);
        } else if (run.intent().from(Origin.DISK).stream()
                .noneMatch(item -> item.pool().equals(pool.name()))) {
            RecoveryScan.importAll(server, List.of(pool));
            registration.guard(pool.name());
        } else {
            var config = new HashMap<>(run.intent().records().keys().of(Owner.POOL, pool.name()));
            config.putAll(pool.config());
            registration.register(
                    new NewStoragePool(pool.name(), pool.driver(), pool.description(), config));
        }
    }

    /// Fails if the disks hold other names than planned. The plan has taken those of an earlier
    /// attempt from the server's database, and the disks may have been changed since.
    private void requirePlanned(RecoveryScan scan) {
        var found = ids(scan.volumes().stream().map(DataItem::of).toList());
        if (!ids(run.intent().from(Origin.DISK)).containsAll(found)
                || !found.containsAll(ids(run.intent().onAdoptedPools()))) {
            throw new FailedException(Phrase.of("joining.run.changed"));
        }
    }

    private static Set<String> ids(List<DataItem> items) {
        return items.stream().map(DataItem::id).collect(Collectors.toSet());
    }

    /// Creates a definition that the volumes need. The join replaces it by the cluster's.
    ///
    /// @return false for an OVN network or a shared pool, which a standalone server must not have
    private boolean provide(ServerApi server, RecoveryScan.Dependency missing) {
        switch (missing.in(definitions()).orElse(null)) {
            case Project project -> copy(server, project);
            case Profile profile -> copy(server, profile);
            case Network network when !network.type().equals("ovn") -> copy(server, network);
            case null ->
                    throw new FailedException(
                            Phrase.of("joining.check.dependency", missing.title()));
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Returns whether an instance on the disks may attach a volume that they do not hold.
    private boolean attachesOtherVolumes() {
        var shared =
                definitions().pools().stream()
                        .filter(run.cluster().capabilities().storage()::isShared)
                        .map(StoragePool::name)
                        .toList();
        var intent = run.intent();
        return (!shared.isEmpty() && intent.mayAttach(disk -> shared.contains(disk.pool())))
                || intent.data().stream()
                        .anyMatch(data -> data.losesData() && intent.isNeededByDisks(data.item()));
    }

    private static void copy(ServerApi server, Project project) {
        var features = new HashMap<>(project.config());
        features.keySet().removeIf(key -> !key.startsWith("features."));
        server.projects().create(newProject(project.name(), "", features));
    }

    /// Turns off the features that a configuration lacks, since a new project would get them.
    static NewProject newProject(String name, String description, Map<String, String> config) {
        var explicit = new HashMap<>(config);
        Stream.of("features.profiles", "features.images", "features.storage.volumes")
                .forEach(key -> explicit.putIfAbsent(key, "false"));
        return new NewProject(name, description, explicit);
    }

    /// Copies a profile's keys, which decide a container's ID map. Its devices may need what only
    /// the cluster has.
    private static void copy(ServerApi server, Profile profile) {
        if (Reads.ifFound(() -> server.profiles().get(profile.project(), profile.name()))
                .isEmpty()) {
            server.profiles()
                    .create(
                            profile.project(),
                            new NewProfile(profile.name(), "", profile.config(), Map.of()));
        } else {
            server.profiles()
                    .update(
                            profile.project(),
                            profile.name(),
                            new ProfileUpdate("", profile.config(), Map.of()),
                            "");
        }
    }

    private void copy(ServerApi server, Network network) {
        var config = Owner.NETWORK.common(network.config());
        config.keySet().removeIf(key -> key.matches("security\\.acls.*|dns\\.zone\\..*"));
        config.putAll(run.intent().keys().of(Owner.NETWORK, network.name()));
        var calls = server.networks();
        if (Reads.ifFound(() -> calls.get(Project.DEFAULT, network.name()))
                .filter(found -> found.value().managed())
                .isEmpty()) {
            calls.create(
                    Project.DEFAULT, new NewNetwork(network.name(), network.type(), "", config));
            // Drops the defaults that a creation adds, at which the join would fail.
            calls.update(Project.DEFAULT, network.name(), new ConfigUpdate("", config), "");
        }
    }

    /// Drops the keys that the cluster's pool no longer has. An import by hand takes them from an
    /// instance's record, and the join would fail at them.
    private void align(ServerApi server, StoragePool pool) {
        var config = new HashMap<>(pool.config());
        var outdated = new HashSet<>(Owner.POOL.common(config).keySet());
        outdated.removeAll(definitions().pool(pool.name()).orElse(pool).config().keySet());
        if (config.keySet().removeAll(outdated)) {
            server.storagePools()
                    .update(pool.name(), new ConfigUpdate(pool.description(), config), "");
        }
    }

    private ClusterDefinitions definitions() {
        return run.cluster().definitions();
    }
}
