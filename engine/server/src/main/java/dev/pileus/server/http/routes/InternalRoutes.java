package dev.pileus.server.http.routes;

import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;

/// `/internal/ready` and `/internal/shutdown`, used by the `waitready` and `shutdown` commands of
/// our admin tool and the stock ones.
public final class InternalRoutes implements Routes {
    private final Runnable shutdown;

    /// Puts the routes together.
    ///
    /// @param shutdown begins the stop of the daemon and returns at once
    public InternalRoutes(Runnable shutdown) {
        this.shutdown = shutdown;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        // no check needed: a daemon that responds at all has started
        table.get("/internal/ready", Access.TRUSTED, request -> ApiResponse.done())
                .put(
                        "/internal/shutdown",
                        Access.TRUSTED,
                        request -> {
                            shutdown.run();
                            return ApiResponse.done();
                        });
    }
}
