package dev.pileus.server.http.routes;

import dev.pileus.api.NetworkForward;
import dev.pileus.api.NetworkForward.ForwardUpdate;
import dev.pileus.domain.networks.ForwardsService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.RouteTable.RouteHandler;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;

/// Serves `/1.0/networks/NAME/forwards`. A change runs on the member that hosts the network
/// forward, and needs an unrestricted client, since a forward takes traffic away from the host.
public final class NetworkForwardRoutes implements Routes {
    private static final String FORWARDS = "/1.0/networks/{name}/forwards";
    private static final String FORWARD = FORWARDS + "/{address}";

    private final ForwardsService forwards;
    private final TargetForwarding forwarding;

    public NetworkForwardRoutes(ForwardsService forwards, TargetForwarding forwarding) {
        this.forwards = forwards;
        this.forwarding = forwarding;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(FORWARDS, Access.PROJECT, this::list)
                .post(FORWARDS, Access.TRUSTED, forwarding.byTarget(this::create))
                .get(FORWARD, Access.PROJECT, this::show)
                .putAndPatch(FORWARD, Access.TRUSTED, atItsMember(this::update))
                .delete(FORWARD, Access.TRUSTED, atItsMember(this::delete));
    }

    private RouteHandler atItsMember(RouteHandler local) {
        return forwarding.by(
                request ->
                        request.target().isEmpty()
                                ? forwards.location(
                                        request.project(), network(request), address(request))
                                : request.target(),
                local);
    }

    private ApiResponse list(Request request) {
        return Listing.of(
                request,
                forwards.list(request.project(), network(request)),
                forward ->
                        ForwardsService.url(
                                request.project(), network(request), forward.listenAddress()));
    }

    private ApiResponse create(Request request) {
        return ApiResponse.created(
                forwards.create(
                        request.project(),
                        network(request),
                        request.document(NetworkForward.class)));
    }

    private ApiResponse show(Request request) {
        var forward =
                forwards.get(
                        request.project(), network(request), address(request), request.target());
        return ApiResponse.editable(forward, forward.writable());
    }

    private ApiResponse update(Request request) {
        forwards.update(
                request.project(),
                network(request),
                address(request),
                request.edit(ForwardUpdate.class));
        return ApiResponse.done();
    }

    private ApiResponse delete(Request request) {
        forwards.delete(request.project(), network(request), address(request));
        return ApiResponse.done();
    }

    private static String network(Request request) {
        return request.parameter("name");
    }

    private static String address(Request request) {
        return request.parameter("address");
    }
}
