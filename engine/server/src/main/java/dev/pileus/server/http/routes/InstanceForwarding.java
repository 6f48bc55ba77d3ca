package dev.pileus.server.http.routes;

import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable.RouteHandler;
import java.util.function.BiFunction;

/// Routes requests about an instance to the member that hosts it.
public final class InstanceForwarding {
    private final InstancesService instances;
    private final Forwarder forwarder;

    public InstanceForwarding(InstancesService instances, Forwarder forwarder) {
        this.instances = instances;
        this.forwarder = forwarder;
    }

    /// Wraps a handler for paths with the instance's `{name}`. Responds with 404 if the request's
    /// project has no such instance.
    ///
    /// @param local the handler to run on the hosting member
    public RouteHandler atHome(BiFunction<Request, StoredInstance, ApiResponse> local) {
        return request -> {
            var instance = instances.find(request.project(), request.parameter("name"));
            return instances.isHere(instance)
                    ? local.apply(request, instance)
                    : forwarder.forward(request, instance.location());
        };
    }

    /// Wraps a handler that needs only the database, and so runs on any member without forwarding.
    RouteHandler anywhere(BiFunction<Request, StoredInstance, ApiResponse> local) {
        return request ->
                local.apply(request, instances.find(request.project(), request.parameter("name")));
    }
}
