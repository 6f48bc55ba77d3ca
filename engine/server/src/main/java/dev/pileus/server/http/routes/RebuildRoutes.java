package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSource;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.creation.RebuildService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import org.jspecify.annotations.Nullable;

/// Serves `POST /1.0/instances/NAME/rebuild`, which rebuilds an instance on the member that hosts
/// it.
public final class RebuildRoutes implements Routes {
    private final RebuildService rebuilds;
    private final InstanceForwarding homes;

    public RebuildRoutes(RebuildService rebuilds, InstanceForwarding homes) {
        this.rebuilds = rebuilds;
        this.homes = homes;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.post(
                InstanceRoutes.INSTANCE + "/rebuild", Access.PROJECT, homes.atHome(this::rebuild));
    }

    private ApiResponse rebuild(Request request, StoredInstance instance) {
        var source = request.document(Body.class).source();
        if (source == null) {
            throw new ApiException(400, "Image not provided for instance rebuild");
        }
        if (!source.project().isEmpty() && !source.isElsewhere()) {
            Caller.requireUse(source.project());
        }
        return ApiResponse.accepted(rebuilds.rebuilding(instance, source));
    }

    record Body(@Nullable InstanceSource source) {}
}
