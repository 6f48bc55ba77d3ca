package dev.pileus.server.http.routes;

import dev.pileus.api.Network.NetworkLease;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.domain.networks.NetworkLeases;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.util.ArrayList;
import java.util.Comparator;

/// `/1.0/networks/NAME/leases`: the DHCP leases of all members. Restricted clients see only those
/// of the project's instances.
public final class NetworkLeaseRoutes implements Routes {
    private final NetworkLeases leases;
    private final InstancesService instances;

    public NetworkLeaseRoutes(NetworkLeases leases, InstancesService instances) {
        this.leases = leases;
        this.instances = instances;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get("/1.0/networks/{name}/leases", Access.PROJECT, this::leases);
    }

    private ApiResponse leases(Request request) {
        var all = new ArrayList<>(leases.list(request.project(), request.parameter("name")));
        if (!request.caller().isUnrestricted()) {
            var own = instances.hardwareAddresses(request.project());
            all.removeIf(lease -> !own.contains(lease.hwaddr()));
        }
        all.sort(
                Comparator.comparing(NetworkLease::hostname)
                        .thenComparing(NetworkLease::address)
                        .thenComparing(NetworkLease::location));
        return ApiResponse.of(all);
    }
}
