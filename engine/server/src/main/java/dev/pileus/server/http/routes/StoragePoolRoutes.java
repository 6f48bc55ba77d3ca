package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.domain.Urls;
import dev.pileus.domain.storage.StoragePoolsService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import dev.pileus.server.http.UsedBy;

/// `/1.0/storage-pools`. Member-specific configuration is in the database, so only requests for
/// disk usage are forwarded to the `?target=` member.
public final class StoragePoolRoutes implements Routes {
    private static final String POOLS = "/1.0/storage-pools";
    private static final String POOL = POOLS + "/{name}";

    private final StoragePoolsService pools;
    private final TargetForwarding forwarding;

    public StoragePoolRoutes(StoragePoolsService pools, TargetForwarding forwarding) {
        this.pools = pools;
        this.forwarding = forwarding;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(POOLS, Access.PROJECT, this::list)
                .post(POOLS, Access.TRUSTED, this::create)
                .get(POOL, Access.PROJECT, this::show)
                .putAndPatch(POOL, Access.TRUSTED, this::update)
                .delete(POOL, Access.TRUSTED, this::delete)
                .get(POOL + "/resources", Access.PROJECT, forwarding.byTarget(this::resources));
    }

    private ApiResponse list(Request request) {
        return Listing.of(
                request,
                pools.list().stream()
                        .filter(pool -> isVisible(request, pool.name()))
                        .map(pool -> shown(request, pool))
                        .toList(),
                pool -> url(pool.name()));
    }

    /// Restricted clients see only the pools that the request's project may use.
    private boolean isVisible(Request request, String pool) {
        return request.caller().isUnrestricted() || pools.isAllowed(request.project(), pool);
    }

    private String visibleName(Request request) {
        var name = request.parameter("name");
        if (!isVisible(request, name)) {
            throw new ApiException(404, "Storage pool not found");
        }
        return name;
    }

    private ApiResponse create(Request request) {
        var wanted = request.document(NewStoragePool.class);
        if (request.target().isEmpty()) {
            pools.create(wanted);
        } else {
            pools.define(request.target(), wanted);
        }
        return ApiResponse.created(url(wanted.name()));
    }

    private ApiResponse show(Request request) {
        var name = visibleName(request);
        var pool =
                request.target().isEmpty() ? pools.get(name) : pools.getOn(name, request.target());
        return ApiResponse.editable(shown(request, pool), pool.writable());
    }

    private static StoragePool shown(Request request, StoragePool pool) {
        var shown = pool.usedBy(UsedBy.shown(request, pool.usedBy()));
        // Hides the pool's configuration from restricted clients, since it reveals the pool's path
        // on the host.
        return request.caller().isUnrestricted() ? shown : shown.withoutConfig();
    }

    private ApiResponse update(Request request) {
        var edit = request.edit(ConfigUpdate.class);
        var name = request.parameter("name");
        if (request.target().isEmpty()) {
            pools.update(name, edit);
        } else {
            pools.updateOn(name, request.target(), edit);
        }
        return ApiResponse.done();
    }

    private ApiResponse delete(Request request) {
        pools.delete(request.parameter("name"));
        return ApiResponse.done();
    }

    private ApiResponse resources(Request request) {
        return ApiResponse.of(pools.usage(visibleName(request)));
    }

    private static String url(String name) {
        return Urls.of("storage-pools", name);
    }
}
