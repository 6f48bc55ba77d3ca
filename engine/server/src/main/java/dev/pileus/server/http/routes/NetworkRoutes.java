package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.domain.Urls;
import dev.pileus.domain.networks.NetworkWarnings;
import dev.pileus.domain.networks.NetworksService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import dev.pileus.server.http.UsedBy;

/// `/1.0/networks`. Member-specific configuration is in the database, so only requests for the
/// interface's state are forwarded to the `?target=` member.
public final class NetworkRoutes implements Routes {
    private static final String NETWORKS = "/1.0/networks";
    private static final String NETWORK = NETWORKS + "/{name}";

    private final NetworksService networks;
    private final NetworkWarnings warnings;
    private final TargetForwarding forwarding;

    public NetworkRoutes(
            NetworksService networks, NetworkWarnings warnings, TargetForwarding forwarding) {
        this.networks = networks;
        this.warnings = warnings;
        this.forwarding = forwarding;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(NETWORKS, Access.PROJECT, this::list)
                .post(NETWORKS, Access.TRUSTED, this::create)
                .get(NETWORK, Access.PROJECT, this::show)
                .putAndPatch(NETWORK, Access.TRUSTED, this::update)
                .post(NETWORK, Access.TRUSTED, this::rename)
                .delete(NETWORK, Access.TRUSTED, this::delete)
                .get(NETWORK + "/state", Access.PROJECT, forwarding.byTarget(this::state));
    }

    private ApiResponse list(Request request) {
        var all =
                request.allProjects() && request.caller().isUnrestricted()
                        ? networks.listAll()
                        : networks.list(request.project());
        return Listing.of(
                request,
                all.stream().map(network -> shown(request, network)).toList(),
                network -> Urls.in(network.project(), "networks", network.name()));
    }

    private ApiResponse create(Request request) {
        var wanted = request.document(NewNetwork.class);
        if (request.target().isEmpty()) {
            networks.create(request.project(), wanted);
        } else {
            networks.define(request.project(), request.target(), wanted);
        }
        return ApiResponse.created(url(request, wanted.name()));
    }

    private ApiResponse show(Request request) {
        var name = request.parameter("name");
        var network =
                request.target().isEmpty()
                        ? networks.get(request.project(), name)
                        : networks.getOn(request.project(), name, request.target());
        return ApiResponse.editable(
                shown(request, warnings.withStatus(network, request.target())), network.writable());
    }

    private static Network shown(Request request, Network network) {
        return network.usedBy(UsedBy.shown(request, network.usedBy()));
    }

    private ApiResponse update(Request request) {
        var edit = request.edit(ConfigUpdate.class);
        var name = request.parameter("name");
        if (request.target().isEmpty()) {
            networks.update(request.project(), name, edit);
        } else {
            networks.updateOn(request.project(), name, request.target(), edit);
        }
        return ApiResponse.done();
    }

    private ApiResponse rename(Request request) {
        var name = request.document(NewName.class).text();
        networks.rename(request.project(), request.parameter("name"), name);
        return ApiResponse.created(url(request, name));
    }

    private ApiResponse delete(Request request) {
        networks.delete(request.project(), request.parameter("name"));
        return ApiResponse.done();
    }

    /// Returns the network's state; unmanaged host interfaces are hidden from restricted clients.
    private ApiResponse state(Request request) {
        var name = request.parameter("name");
        if (!request.caller().isUnrestricted()
                && !networks.get(request.project(), name).managed()) {
            throw new ApiException(404, "Network not found");
        }
        return ApiResponse.of(networks.state(request.project(), name));
    }

    private static String url(Request request, String name) {
        return Urls.in(request.project(), "networks", name);
    }
}
