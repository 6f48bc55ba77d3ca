package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance.InstancePost;
import dev.pileus.api.Json;
import dev.pileus.api.MemberState.MemberStateChange;
import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.database.Database;
import dev.pileus.domain.Clock;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.evacuation.Evacuation;
import dev.pileus.domain.evacuation.EvacuationService;
import dev.pileus.domain.evacuation.HealingService;
import dev.pileus.domain.evacuation.MemberHealing;
import dev.pileus.domain.evacuation.OfflineMoveService;
import dev.pileus.domain.evacuation.ReceivingMember;
import dev.pileus.domain.evacuation.Restoration;
import dev.pileus.domain.evacuation.StaleMountCleanup;
import dev.pileus.domain.evacuation.TakeoverService;
import dev.pileus.domain.instances.lifecycle.InstanceSupervisor;
import dev.pileus.domain.members.ClusterSettings.ConfiguredCluster;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.members.MaintenanceService;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.moves.InstanceMigration;
import dev.pileus.domain.moves.MoveService.InstanceStart;
import dev.pileus.domain.moves.SharedMigration;
import dev.pileus.domain.moves.StaleCopies;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SharedOrphans;
import dev.pileus.domain.volumes.CustomVolumes;
import dev.pileus.domain.volumes.IncompleteVolumes;
import dev.pileus.domain.volumes.SharedPoolUpkeep;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.VolumeCreation;
import dev.pileus.domain.volumes.VolumeCustody;
import dev.pileus.domain.volumes.VolumeFreezer;
import dev.pileus.domain.volumes.VolumeRecovery;
import dev.pileus.domain.volumes.VolumeSnapshotsService;
import dev.pileus.domain.volumes.VolumesService;
import dev.pileus.domain.warnings.WarningsService;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/// The services of one member of a [SharedPoolCluster].
public final class SharedPoolMember {
    public final VolumesService volumes;
    public final VolumeSnapshotsService snapshots;
    public final VolumeCustody custody;
    public final VolumeRecovery volumeRecovery;
    public final SharedPoolUpkeep upkeep;
    public final TakeoverService takeovers;
    public final StaleMountCleanup cleanup;
    public final StaleCopies staleCopies;
    public final LocalPools pools;
    public final InstanceSupervisor supervisor;

    private final TestServer server;
    private final Peers peers;
    private final WarningsService warnings;
    private final VolumeCreation creation;
    private final HealingService healing;
    private final OfflineMoveService offlineMoves;
    private final EvacuationService evacuations;

    SharedPoolMember(
            TestServer server,
            LocalPools pools,
            LocalPeers all,
            Liveness liveness,
            WarningsService warnings,
            Clock clock) {
        this.server = server;
        this.pools = pools;
        this.warnings = warnings;
        var database = server.database;
        var here = server.here;
        var events = server.events;
        var operations = server.operations;
        peers = all.seenBy(here);
        var settings = new ConfigValues(database);
        var placement =
                new PlacementService(
                        new MembersService(
                                database,
                                () -> {
                                    throw new IllegalStateException("No roles");
                                },
                                liveness,
                                new ConfiguredCluster(settings),
                                List.of(),
                                events),
                        Instances::counts);
        var freezer = new VolumeFreezer(database, here, pools, server.freezer, peers);
        freezer.answer(all.handlers(here.name()));
        var places = new CustomVolumes(pools, PoolVolume::createCopyOf, freezer::of);
        var locks = new KeyedLocks();
        supervisor = server.keeper;
        volumes = new VolumesService(database, here, places, locks, events);
        snapshots =
                new VolumeSnapshotsService(
                        database,
                        here,
                        places,
                        locks,
                        operations,
                        events,
                        clock.withZone(ZoneOffset.UTC));
        creation =
                new VolumeCreation(
                        new IncompleteVolumes(database, here, places, locks, events, clock),
                        places);
        volumeRecovery = new VolumeRecovery(database, here, places, locks, snapshots, clock);
        custody =
                new VolumeCustody(
                        database,
                        here,
                        places,
                        locks,
                        peers,
                        VolumeCustody.Activity.of(server.containers, server.work));
        server.mounter = custody::mount;
        upkeep =
                new SharedPoolUpkeep(
                        database,
                        here,
                        liveness,
                        peers,
                        custody,
                        new SharedOrphans(database, pools, clock));
        takeovers = takeovers(database);
        cleanup = cleanup(database);
        healing =
                new HealingService(
                        database,
                        here,
                        liveness,
                        settings,
                        operations,
                        peers,
                        new MemberHealing(database, placement, takeovers, warnings, peers, events),
                        clock);
        offlineMoves =
                new OfflineMoveService(database, here, operations, placement, takeovers, peers);
        staleCopies =
                new StaleCopies(
                        database, here, server.work, server.volumes, server.containers, peers);
        evacuations = evacuations(placement, all.handlers(here.name()));
    }

    /// Returns this member's takeover service on another view of the database.
    public TakeoverService takeovers(Database database) {
        return new TakeoverService(
                database,
                server.here,
                server.work,
                server.runner,
                server.volumes,
                custody,
                warnings,
                server.events);
    }

    /// Returns this member's cleanup on another view of the database.
    public StaleMountCleanup cleanup(Database database) {
        return new StaleMountCleanup(
                database, server.here, server.work, server.runner, pools, peers);
    }

    // a migration that tried to copy files would fail on the missing transfer
    @SuppressWarnings("NullAway")
    private EvacuationService evacuations(PlacementService placement, MessageHandlers handlers) {
        var database = server.database;
        var here = server.here;
        var migration =
                new InstanceMigration(
                        database,
                        here,
                        server.runner,
                        server.volumes,
                        null,
                        peers,
                        staleCopies,
                        server.events,
                        UUID::randomUUID);
        var receiver =
                new ReceivingMember(
                        database, here, server.work, server.runner, migration, server.clock);
        var maintenance = new MaintenanceService(database);
        custody.answer(handlers);
        takeovers.answer(handlers);
        handlers.on(
                        SharedMigration.ReleaseStale.class,
                        (_, _) -> {
                            cleanup.run();
                            return new Done();
                        })
                .on(
                        InstanceStart.class,
                        (start, _) -> {
                            receiver.start(start.instance());
                            return new Done();
                        })
                .on(
                        ReceivingMember.Return.class,
                        (wanted, _) ->
                                new ReceivingMember.Returned(receiver.sendHome(wanted.instance())));
        var service =
                new EvacuationService(
                        server.operations,
                        new Evacuation(
                                database,
                                here,
                                maintenance,
                                placement,
                                server.work,
                                server.runner,
                                receiver,
                                migration,
                                peers,
                                server.events,
                                server.clock),
                        new Restoration(
                                database,
                                here,
                                maintenance,
                                server.runner,
                                receiver,
                                peers,
                                server.events));
        service.recover();
        return service;
    }

    /// Creates an instance here.
    ///
    /// @param settings `KEY=VALUE` for a key, `POOL/VOLUME` for a disk
    public void create(String name, String pool, String... settings) {
        var config = new HashMap<String, String>();
        var devices = new HashMap<String, Map<String, String>>();
        devices.put("root", Map.of("type", "disk", "path", "/", "pool", pool));
        for (var setting : settings) {
            var parts = setting.split("[=/]", 2);
            if (setting.contains("=")) {
                config.put(parts[0], parts[1]);
            } else {
                devices.put(
                        parts[1],
                        Map.of(
                                "type",
                                "disk",
                                "path",
                                "/" + parts[1],
                                "pool",
                                parts[0],
                                "source",
                                parts[1]));
            }
        }
        var wanted = TestServer.wanted(name, config, devices);
        var placed = server.creation.place("default", wanted, server.here.name());
        assertThat(end(server.creation.build(placed, wanted, new TestServer.NoWay()))).isEmpty();
    }

    /// Creates an instance as [#create] does, and starts it.
    public void launch(String name, String pool, String... settings) {
        create(name, pool, settings);
        assertThat(change(name, "start")).isEmpty();
    }

    /// Changes an instance's power state, and returns the error.
    public String change(String name, String action) {
        return server.change(find(name), action, true);
    }

    /// Renames an instance, and returns the error.
    public String rename(String name, String newName) {
        return end(server.instances.renaming(find(name), newName));
    }

    /// Starts an instance as a member would whose replica is outdated.
    public void start(StoredInstance outdated) throws InterruptedException {
        server.work.alone(outdated.id(), held -> server.runner.start(held, outdated));
    }

    /// Ends a container without the daemon's doing.
    public void crash(String name) {
        server.containers.kill(name);
    }

    public void whileStarting(Runnable action) {
        server.containers.whileStarting = action;
    }

    // records of requests take null for what a client leaves out
    @SuppressWarnings("NullAway")
    public StoredVolume createVolume(String pool, String name) {
        return creation.create(
                pool, "default", new NewVolume(name, "custom", "filesystem", "", Map.of(), null));
    }

    /// Runs the leader's check, and returns the errors of its operations.
    public String heal() {
        return healing.heal().stream().map(this::end).collect(Collectors.joining());
    }

    /// Evacuates or restores this member, and returns the error.
    public String become(String action) {
        return end(evacuations.begin(new MemberStateChange(action, "")));
    }

    /// Moves an instance away from its offline member, and returns the error.
    public String rescue(String name, String target, String request) {
        assertThat(offlineMoves.applies(find(name))).isTrue();
        return end(
                offlineMoves.moving(
                        find(name), Json.mapper().readValue(request, InstancePost.class), target));
    }

    /// Waits for an operation, and returns its error.
    public String end(Operation operation) {
        return server.end(operation).err();
    }

    private StoredInstance find(String name) {
        return server.instances.find("default", name);
    }

    boolean isUp(String name) {
        return server.containers.power(name).isUp();
    }

    boolean isFrozen(String name) {
        return server.containers.isFrozen(name);
    }

    long starts(String name) {
        return server.containers.launches.stream()
                .filter(launch -> launch.handle().equals(name))
                .count();
    }

    void close() {
        server.operations.close();
    }
}
