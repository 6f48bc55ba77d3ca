package dev.pileus.server.http.routes;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.domain.storage.StoragePoolsService;
import dev.pileus.domain.volumes.VolumesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;

/// `GET /1.0/storage-volumes`, with which LXD's clients list the volumes of all pools.
public record AllVolumesRoutes(StoragePoolsService pools, VolumesService volumes)
        implements Routes {

    private record Entry(String pool, @JsonUnwrapped StorageVolume volume) {}

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get("/1.0/storage-volumes", Access.PROJECT, this::list);
    }

    private ApiResponse list(Request request) {
        var entries =
                pools.list().stream()
                        .map(StoragePool::name)
                        .filter(pool ->
                                request.caller().isUnrestricted()
                                        || pools.isAllowed(request.project(), pool))
                        .flatMap(pool ->
                                VolumeRoutes.all(volumes, request, pool).stream()
                                        .map(volume -> new Entry(pool, volume)))
                        .toList();
        return Listing.of(request, entries, entry -> volumes.url(entry.pool(), entry.volume()));
    }
}
