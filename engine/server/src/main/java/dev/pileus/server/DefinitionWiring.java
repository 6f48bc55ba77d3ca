package dev.pileus.server;

import dev.pileus.api.ApiException;
import dev.pileus.base.ThisSystem;
import dev.pileus.domain.definitions.Definition.HostTask;
import dev.pileus.domain.images.ImagesService.ProjectImages;
import dev.pileus.domain.instances.InstanceMemberHooks;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.domain.instances.rules.InstanceReferences;
import dev.pileus.domain.instances.rules.StoredNics;
import dev.pileus.domain.members.MemberHooks;
import dev.pileus.domain.networks.ForwardsService;
import dev.pileus.domain.networks.NetworkHost;
import dev.pileus.domain.networks.NetworkLeases;
import dev.pileus.domain.networks.NetworkMemberHooks;
import dev.pileus.domain.networks.NetworkWarnings;
import dev.pileus.domain.networks.NetworksService;
import dev.pileus.domain.networks.ProjectNetworks;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.ProfileReferences;
import dev.pileus.domain.profiles.ProfilesService;
import dev.pileus.domain.projects.ProjectsService;
import dev.pileus.domain.purge.ProjectPurge;
import dev.pileus.domain.recovery.RecoveryService;
import dev.pileus.domain.resources.ResourcesService;
import dev.pileus.domain.storage.PoolMemberHooks;
import dev.pileus.domain.storage.StoragePoolsService;
import dev.pileus.domain.volumes.VolumeReferences;
import dev.pileus.domain.warnings.WarningsService;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.drivers.NetworkDrivers;
import dev.pileus.runtime.drivers.PoolDrivers;
import dev.pileus.runtime.lxc.LxcSyntax;
import dev.pileus.runtime.network.LinuxInterfaces;
import dev.pileus.runtime.resources.JvmHardware;
import dev.pileus.runtime.resources.LinuxHardware;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import dev.pileus.server.http.routes.NetworkForwardRoutes;
import dev.pileus.server.http.routes.NetworkRoutes;
import dev.pileus.server.http.routes.ProfileRoutes;
import dev.pileus.server.http.routes.ProjectRoutes;
import dev.pileus.server.http.routes.RecoveryRoutes;
import dev.pileus.server.http.routes.StoragePoolRoutes;
import dev.pileus.server.http.routes.WarningRoutes;
import java.nio.file.Path;
import java.util.List;

/// Creates the services for projects, profiles, storage pools, networks, warnings and host
/// resources.
final class DefinitionWiring {
    private final BaseWiring base;
    private final Peers peers;
    private final StoragePoolsService pools;

    private final NetworksService networks;
    private final NetworkHost networkHost;
    private final ProjectsService projects;
    private final ProfilesService profiles;
    private final WarningsService warnings;
    private final ResourcesService resources;

    /// Creates the pool, network, project, profile, warning and resource services.
    ///
    /// @param peers sends messages to the other members
    DefinitionWiring(BaseWiring base, Path stateDir, Peers peers) {
        this.base = base;
        this.peers = peers;
        var references = new ProfileReferences();
        var instances = new InstanceReferences();
        var volumes = new VolumeReferences(base.here);
        var files = HostFiles.ofThisHost();
        pools =
                new StoragePoolsService(
                        base.global,
                        base.here,
                        peers,
                        PoolDrivers.all(stateDir),
                        List.of(references, instances, volumes),
                        base.events);

        networks =
                new NetworksService(
                        base.global,
                        base.here,
                        peers,
                        new LinuxInterfaces(files),
                        NetworkDrivers.all(files, stateDir),
                        base.sources.random(),
                        List.of(references, instances),
                        base.events);
        networkHost =
                new NetworkHost(
                        networks,
                        new NetworkLeases(networks, peers, new StoredNics(base.global, base.here)));
        projects =
                new ProjectsService(
                        base.global,
                        List.of(
                                references,
                                new ProjectNetworks(),
                                new ProjectImages(),
                                volumes,
                                instances),
                        base.events);
        profiles = new ProfilesService(base.global, instances.ofProfiles(), devices(), base.events);
        warnings =
                new WarningsService(
                        base.global, base.sources.time(), base.sources.ids(), base.events);
        var architecture = base.facts.architectures().getFirst();
        resources =
                new ResourcesService(
                        ThisSystem.isLinux()
                                ? new LinuxHardware(files, architecture)
                                : new JvmHardware(architecture),
                        pools);
    }

    /// Returns the hooks that run when a member joins or is removed.
    List<MemberHooks> memberHooks() {
        return List.of(
                new PoolMemberHooks(pools),
                new NetworkMemberHooks(networks),
                new InstanceMemberHooks());
    }

    /// Returns the validator of device configurations.
    Devices devices() {
        return new Devices(networks::canBeUsed, LxcSyntax::complaint);
    }

    StoragePoolsService pools() {
        return pools;
    }

    /// Returns the service that manages the networks on this member's host.
    NetworkHost networkHost() {
        return networkHost;
    }

    /// Returns the host's total memory in bytes.
    long hostMemory() {
        return resources.resources().memory().total();
    }

    NetworkWarnings networkWarnings() {
        return new NetworkWarnings(networkHost, base.here, warnings);
    }

    WarningsService warnings() {
        return warnings;
    }

    /// Registers the handlers of messages from other members.
    void answer(MessageHandlers handlers) {
        networks.answer(handlers);
        handlers.on(
                HostTask.class,
                (task, stream) -> {
                    switch (task.entity()) {
                        case "storage-pool" -> pools.perform(task);
                        case "network" -> networks.perform(task);
                        default -> throw new ApiException(400, "There is no " + task.entity());
                    }
                    return new Done();
                });
    }

    ResourcesService resources() {
        return resources;
    }

    /// Creates the service that deletes projects with their contents.
    ProjectPurge purge(InstancesService instances, ImageAndVolumeWiring storage) {
        return new ProjectPurge(
                base.global,
                base.here,
                peers,
                projects,
                new ProjectPurge.Services(
                        instances, profiles, storage.images, networks, storage.volumes));
    }

    List<Routes> routes(TargetForwarding forwarding, ProjectPurge purge) {
        return List.of(
                new StoragePoolRoutes(pools, forwarding),
                new RecoveryRoutes(
                        new RecoveryService(
                                base.global,
                                base.here,
                                pools,
                                networks::canBeUsed,
                                base.events,
                                base.sources.time())),
                new NetworkRoutes(networks, networkWarnings(), forwarding),
                new NetworkForwardRoutes(
                        new ForwardsService(base.global, base.here, networkHost, base.events),
                        forwarding),
                new ProjectRoutes(projects, base.operations, purge),
                new ProfileRoutes(profiles),
                new WarningRoutes(warnings));
    }
}
