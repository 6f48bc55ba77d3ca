package dev.pileus.server.http.routes;

import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.domain.Urls;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.VolumeCustody;
import dev.pileus.domain.volumes.VolumesService;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable.RouteHandler;
import java.util.Optional;
import java.util.function.BiFunction;
import tools.jackson.databind.JsonNode;

/// Routes requests about a custom volume to the member that stores it.
public final class VolumeForwarding {
    private final VolumesService volumes;
    private final VolumeCustody custody;
    private final Forwarder forwarder;

    public VolumeForwarding(VolumesService volumes, VolumeCustody custody, Forwarder forwarder) {
        this.custody = custody;
        this.volumes = volumes;
        this.forwarder = forwarder;
    }

    /// Wraps a handler for paths with `{pool}` and `{name}`; 404 if there is no such volume.
    ///
    /// @param local the handler to run on the member that stores the volume
    RouteHandler atHome(BiFunction<Request, StoredVolume, ApiResponse> local) {
        return request -> {
            var volume = custody.reachable(find(request));
            return volumes.isHere(volume)
                    ? local.apply(request, volume)
                    : forwarder.forward(request, volume.location());
        };
    }

    /// Prepares the copy of a volume on a shared pool: if the member that holds the source volume
    /// is down, this member takes the volume over.
    void prepareCopy(Request request, NewVolume.Source source) {
        var project = source.project().isEmpty() ? request.project() : source.project();
        if (request.caller().mayUse(project)) {
            volumes.findShared(source.pool(), project, source.name().split("/", 2)[0])
                    .ifPresent(custody::reachable);
        }
    }

    /// Passes a request to refresh a volume on a shared pool to the member that holds the volume.
    /// Returns empty if the request is no refresh, or no other member holds the volume.
    Optional<ApiResponse> refreshAtHolder(Request request, NewVolume wanted) {
        if (!wanted.source().refresh()) {
            return Optional.empty();
        }
        var pool = request.parameter("pool");
        var path =
                Urls.of("storage-pools", pool, "volumes", "custom")
                        + "?project="
                        + Urls.encode(request.project());
        return volumes.findShared(pool, request.project(), wanted.name())
                .map(custody::reachable)
                .filter(volume -> !volumes.isHere(volume))
                .map(volume ->
                        forwarder.commission(
                                request,
                                volume.location(),
                                path,
                                request.document(JsonNode.class)));
    }

    /// Wraps a handler that needs only the database, and so runs on any member without forwarding.
    RouteHandler anywhere(BiFunction<Request, StoredVolume, ApiResponse> local) {
        return request -> local.apply(request, find(request));
    }

    private StoredVolume find(Request request) {
        return volumes.find(
                request.parameter("pool"),
                request.project(),
                request.parameter("name"),
                request.target());
    }
}
