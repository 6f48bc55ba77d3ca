package dev.pileus.server;

import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.backups.BackupsService;
import dev.pileus.domain.backups.InstanceAccess;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.confinement.ConfinementWarnings;
import dev.pileus.domain.evacuation.OfflineMoveService;
import dev.pileus.domain.images.ImageFiles;
import dev.pileus.domain.images.ImageImportService;
import dev.pileus.domain.images.ImagePublishing;
import dev.pileus.domain.instances.InstanceLists;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.creation.CreationService;
import dev.pileus.domain.instances.creation.ImageSource;
import dev.pileus.domain.instances.creation.ImageVolumes;
import dev.pileus.domain.instances.creation.InstanceBuilder;
import dev.pileus.domain.instances.creation.InstanceDelivery;
import dev.pileus.domain.instances.creation.InstanceDraftFactory;
import dev.pileus.domain.instances.creation.InstanceImport;
import dev.pileus.domain.instances.creation.InstanceReservation;
import dev.pileus.domain.instances.creation.RebuildService;
import dev.pileus.domain.instances.creation.RootVolumeFiller;
import dev.pileus.domain.instances.lifecycle.InstanceRecovery;
import dev.pileus.domain.instances.lifecycle.InstanceRefresh;
import dev.pileus.domain.instances.lifecycle.InstanceRelocation;
import dev.pileus.domain.instances.lifecycle.InstanceSupervisor;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.domain.instances.lifecycle.SnapshotsService;
import dev.pileus.domain.instances.power.ContainerSpecFactory;
import dev.pileus.domain.instances.power.InstanceRemoval;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.instances.power.PowerService;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.instances.rules.DiskSources;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.moves.MoveService;
import dev.pileus.domain.networks.NetworkHost;
import dev.pileus.domain.networks.NetworkWarnings;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.quotas.SizeWarnings;
import dev.pileus.domain.recovery.RecordWriter;
import dev.pileus.domain.schedules.ScheduledObjects;
import dev.pileus.domain.schedules.SnapshotScheduler;
import dev.pileus.domain.scriptlets.LiveClusterData;
import dev.pileus.domain.scriptlets.ScriptletService;
import dev.pileus.domain.volumes.UnknownDataWarnings;
import dev.pileus.domain.volumes.VolumeCustody;
import dev.pileus.runtime.images.TemplateFiles;
import dev.pileus.runtime.lxc.LxcContainers;
import dev.pileus.runtime.lxc.LxcDevices;
import dev.pileus.runtime.storage.DirFolders;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.routes.BackupUploads;
import dev.pileus.server.http.routes.CopyRequests;
import dev.pileus.server.http.routes.InstanceCreationRoutes;
import dev.pileus.server.http.routes.InstanceForwarding;
import dev.pileus.server.http.routes.InstanceRoutes;
import dev.pileus.server.http.routes.NetworkLeaseRoutes;
import dev.pileus.server.http.routes.RebuildRoutes;
import dev.pileus.server.http.routes.SnapshotRoutes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Creates the services for instances and their containers.
final class InstanceWiring implements AutoCloseable {
    private final BaseWiring base;
    final LxcContainers containers;
    final KeyedLocks work = new KeyedLocks();
    final PlacementService placement;
    private final LiveClusterData clusterData;
    final InstanceVolumes volumes;
    private final ImageVolumes imageVolumes;
    final VolumeCustody custody;
    private final NetworkHost networks;
    private final LxcDevices devices;
    private final InstanceRemoval removal;
    final InstanceRunner power;
    private final InstanceLists lists;
    private final DeviceChecks checks;
    final InstancesService instances;
    private final PowerService powers;
    final SnapshotsService snapshots;
    private final CreationService creation;
    private final RebuildService rebuilds;
    final InstanceRefresh refresh;
    final InstanceRelocation relocation;
    private final InstanceTasks tasks;
    private final ConfinementWarnings confinement;
    private final UnknownDataWarnings unknownData;
    private final NetworkWarnings networkWarnings;
    private final SizeWarnings sizeWarnings;
    private final RecordWriter records;
    private final InstanceAccessWiring access;

    /// Creates the instance services.
    ///
    /// @param storage provides images and custom volumes
    InstanceWiring(
            BaseWiring base,
            Path stateDir,
            DefinitionWiring definitions,
            ContainerWiring host,
            MembersService members,
            Peers peers,
            ImageAndVolumeWiring storage) {
        this.base = base;
        var images = storage.supply();
        var time = base.sources.time();
        containers = host.containers;
        volumes = host.volumes;
        records = new RecordWriter(base.global, base.here, volumes, work);
        imageVolumes = new ImageVolumes(base.global, base.here, definitions.pools(), work);
        custody =
                new VolumeCustody(
                        base.global,
                        base.here,
                        storage.places,
                        storage.work,
                        peers,
                        VolumeCustody.Activity.of(containers, work));
        networks = definitions.networkHost();
        networkWarnings = definitions.networkWarnings();
        sizeWarnings = new SizeWarnings(base.global, base.here, definitions.warnings());
        removal = new InstanceRemoval(base.global, containers, volumes, base.events, work);
        confinement =
                new ConfinementWarnings(
                        base.global, base.here, definitions.warnings(), containers.confinement());
        unknownData =
                new UnknownDataWarnings(
                        base.global,
                        base.here,
                        definitions.pools(),
                        peers,
                        definitions.warnings(),
                        storage::unknownImages);
        devices = containers.devices();
        power =
                new InstanceRunner(
                        base.global,
                        containers,
                        host.freezer,
                        launches(definitions),
                        devices,
                        volumes,
                        new TemplateFiles(),
                        base.events,
                        time,
                        base.sources.random());
        checks = new DeviceChecks(definitions.devices(), disks());
        lists = new InstanceLists(base.global, base.here, containers, peers);
        instances =
                new InstancesService(
                        base.global,
                        base.here,
                        base.operations,
                        base.events,
                        work,
                        power,
                        checks,
                        volumes,
                        containers,
                        removal);
        powers = new PowerService(base.global, base.operations, base.events, work, power, removal);
        snapshots =
                new SnapshotsService(
                        base.global,
                        base.operations,
                        base.events,
                        work,
                        power,
                        checks,
                        volumes,
                        base.localClock());
        power.beforeStart(snapshots::takeAtStartup);
        clusterData =
                new LiveClusterData(
                        base.global, base.here, members, definitions.resources(), peers);
        placement =
                new PlacementService(
                        members,
                        Instances::counts,
                        new ScriptletService(base.clusterSettings, members, clusterData));
        var filler =
                new RootVolumeFiller(
                        base.global, images, imageVolumes, volumes, new DirFolders(), work, power);
        creation = creation(images, filler);
        rebuilds =
                new RebuildService(
                        base.global, base.operations, base.events, work, power, images, filler);
        refresh =
                new InstanceRefresh(
                        base.global,
                        base.here,
                        base.operations,
                        base.events,
                        work,
                        power,
                        volumes,
                        storage.pulls);
        relocation = new InstanceRelocation(base.global, checks, volumes, containers, base.events);
        access = new InstanceAccessWiring(base, stateDir, containers, work, volumes);
        tasks =
                new InstanceTasks(
                        new InstanceSupervisor(
                                base.global,
                                base.here,
                                containers,
                                work,
                                power,
                                removal,
                                snapshots,
                                new InstanceRecovery(
                                        base.global,
                                        base.here,
                                        host.freezer,
                                        work,
                                        volumes,
                                        removal,
                                        time)),
                        networks,
                        imageVolumes,
                        base.global);
    }

    private ContainerSpecFactory launches(DefinitionWiring definitions) {
        return new ContainerSpecFactory(volumes, disks(), networks, definitions::hostMemory);
    }

    private DiskSources disks() {
        return new DiskSources(base.global, volumes, LxcDevices::exists, custody::mount);
    }

    private CreationService creation(ImageSource images, RootVolumeFiller filler) {
        var sources = base.sources;
        var reservation =
                new InstanceReservation(
                        base.global,
                        base.here,
                        placement,
                        new InstanceDraftFactory(
                                images,
                                Architecture.named(base.facts.architectures().getFirst()),
                                sources.ids(),
                                sources.random()),
                        images,
                        checks,
                        volumes,
                        sources.time());
        var builder = new InstanceBuilder(base.global, filler, powers, work, removal, base.events);
        return new CreationService(base.global, base.here, reservation, builder, base.operations);
    }

    /// Creates the API routes for instances, their snapshots and network leases.
    ///
    /// @param moves migrates instances to other members
    List<Routes> routes(
            Forwarder forwarder,
            MoveService moves,
            OfflineMoveService offlineMoves,
            BackupsService stored,
            BackupUploads backups,
            CopyRequests copies) {
        var homes = homes(forwarder);
        var routes = new ArrayList<>(access.routes(homes));
        routes.add(
                new InstanceRoutes(
                        lists,
                        instances,
                        moves,
                        offlineMoves,
                        powers,
                        snapshots,
                        stored,
                        homes,
                        copies));
        routes.add(new NetworkLeaseRoutes(networks.leases(), instances));
        routes.add(
                new InstanceCreationRoutes(
                        creation, refresh, instances, moves, forwarder, backups, copies));
        routes.add(new RebuildRoutes(rebuilds, homes));
        routes.add(new SnapshotRoutes(snapshots, homes, copies));
        return routes;
    }

    /// Creates the service that imports instances from backups and from other servers.
    InstanceImport imports(InstanceDelivery delivery) {
        return new InstanceImport(base.global, creation, checks, volumes, delivery);
    }

    InstanceAccess reading() {
        return new InstanceAccess(base.global, instances, snapshots, volumes, power, work);
    }

    /// Creates the service that publishes instances as images.
    ImagePublishing publishing(ImageFiles files, ImageImportService intake, ConfigValues settings) {
        return new ImagePublishing(
                base.global,
                instances,
                containers,
                volumes,
                work,
                files,
                intake,
                settings,
                base.sources.time());
    }

    /// Creates the forwarding of requests to the member that hosts their instance.
    InstanceForwarding homes(Forwarder forwarder) {
        return new InstanceForwarding(instances, forwarder);
    }

    /// Registers the handlers of messages from other members.
    void answer(MessageHandlers handlers, MoveService moves) {
        creation.answer(handlers, moves);
        refresh.offer();
        lists.answer(handlers);
        clusterData.answer(handlers);
        networks.leases().answer(handlers);
    }

    /// Starts the background tasks for instances.
    ///
    /// @param moveWiring recovers interrupted moves and evacuations
    /// @param storage recovers custom volumes before the instances that use them start
    AutoCloseable start(MoveWiring moveWiring, ImageAndVolumeWiring storage) {
        containers.resume();
        work.afterEachJob(records::update);
        tasks.start(moveWiring, storage.recovery, networkWarnings, unknownData, records);
        tasks.schedule(
                SnapshotScheduler.of(
                        base.localClock(),
                        new ScheduledObjects(
                                base.global,
                                base.here,
                                power,
                                snapshots,
                                storage.volumes,
                                storage.snapshots),
                        base.operations));
        tasks.schedule(confinement);
        tasks.schedule(sizeWarnings);
        return tasks;
    }

    /// Stops the instances, for a host shutdown.
    void end() {
        tasks.end();
    }

    /// Removes this member's empty cgroups; the containers keep running.
    @Override
    public void close() {
        networks.close();
        devices.shutDown();
        containers.close();
    }
}
