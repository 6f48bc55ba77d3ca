package dev.pileus.domain.resources;

import dev.pileus.api.HostResources;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberState.SystemInfo;
import dev.pileus.domain.storage.StoragePoolsService;

/// Reports the hardware and the load of this member's host.
public final class ResourcesService {
    private final Host host;
    private final StoragePoolsService pools;

    public ResourcesService(Host host, StoragePoolsService pools) {
        this.host = host;
        this.pools = pools;
    }

    public HostResources resources() {
        return host.resources();
    }

    /// Returns the host's load and the usage of this member's storage pools.
    public MemberState state() {
        return new MemberState(host.load(), pools.usages());
    }

    /// Reads the hardware and load of the host. Values that cannot be determined are left empty.
    public interface Host {
        HostResources resources();

        SystemInfo load();
    }
}
