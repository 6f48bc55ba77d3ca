package dev.pileus.server.http.routes;

import dev.pileus.api.Flags;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;

/// `/internal/ready` and `/internal/shutdown`, used by the `waitready` and `shutdown` commands of
/// our admin tool and the stock ones.
public final class InternalRoutes implements Routes {
    private final Shutdown shutdown;

    public InternalRoutes(Shutdown shutdown) {
        this.shutdown = shutdown;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        // Answers the readiness check unconditionally: a daemon that responds at all has started.
        table.get("/internal/ready", Access.TRUSTED, request -> ApiResponse.done())
                .put("/internal/shutdown", Access.TRUSTED, this::shutDown);
    }

    /// Responds when the daemon has stopped, as stock clients expect; with `wait=false`, at once.
    private ApiResponse shutDown(Request request) {
        shutdown.request(Flags.isOn(request.query("force")));
        if (!request.query("wait").equals("false")) {
            shutdown.awaitStop();
        }
        return ApiResponse.done();
    }

    /// Stops the daemon and its instances.
    public interface Shutdown {
        /// Begins the shutdown and returns at once.
        ///
        /// @param force whether to skip the evacuation and the wait for running operations
        /// @throws dev.pileus.api.ApiException 503 if it is too late to stop the instances
        void request(boolean force);

        /// Blocks until the daemon has released its state directory.
        void awaitStop();
    }
}
