package dev.pileus.server;

import dev.pileus.domain.guest.GuestApiService;
import dev.pileus.domain.instances.InstanceFreezer;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.runtime.lxc.LxcContainers;
import java.nio.file.Path;

/// Creates the access to this member's containers, which instances and custom volumes both need.
final class ContainerWiring {
    final LxcContainers containers;
    final InstanceVolumes volumes;
    final InstanceFreezer freezer;

    ContainerWiring(BaseWiring base, Path stateDir, LocalPools pools) {
        containers =
                new LxcContainers(
                        stateDir,
                        new GuestApiService(base.global, base.here, base.facts.hostName()));
        volumes = new InstanceVolumes(pools, base.differences);
        freezer = new InstanceFreezer(containers, volumes);
    }
}
