package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable.RouteHandler;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Routes exec, console, file and log requests to the member that hosts the instance.
public final class GuestForwarding {
    private final InstanceForwarding homes;
    private final Function<StoredInstance, HostedInstance> guests;

    public GuestForwarding(
            InstanceForwarding homes, Function<StoredInstance, HostedInstance> guests) {
        this.homes = homes;
        this.guests = guests;
    }

    /// Wraps a handler for paths with the instance's `{name}`. Responds with 404 if there is no
    /// such instance, and 400 if it is still being created.
    ///
    /// @param local the handler to run on the hosting member
    RouteHandler atHome(BiFunction<Request, HostedInstance, ApiResponse> local) {
        return homes.atHome((request, instance) -> {
            if (!instance.whole()) {
                throw new ApiException(400, "The instance is not complete");
            }
            return local.apply(request, guests.apply(instance));
        });
    }
}
