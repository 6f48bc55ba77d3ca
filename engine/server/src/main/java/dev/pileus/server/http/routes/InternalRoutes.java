package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.util.function.BooleanSupplier;

/// `/internal/ready` and `/internal/shutdown`, used by the `waitready` and `shutdown` commands of
/// our admin tool and the stock ones.
public final class InternalRoutes implements Routes {
    private final Shutdown shutdown;
    private final BooleanSupplier isReady;

    public InternalRoutes(Shutdown shutdown, BooleanSupplier isReady) {
        this.shutdown = shutdown;
        this.isReady = isReady;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get("/internal/ready", Access.TRUSTED, _ -> ready())
                .put("/internal/shutdown", Access.TRUSTED, this::shutDown);
    }

    private ApiResponse ready() {
        if (!isReady.getAsBoolean()) {
            throw new ApiException(503, "Daemon is bringing up its networks");
        }
        return ApiResponse.done();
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
        /// @throws ApiException 503 if it is too late to stop the instances
        void request(boolean force);

        /// Blocks until the daemon has released its state directory.
        void awaitStop();
    }
}
