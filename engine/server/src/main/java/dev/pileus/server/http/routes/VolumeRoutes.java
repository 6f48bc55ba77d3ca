package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.StorageVolume.VolumePost;
import dev.pileus.api.StorageVolume.VolumeUpdate;
import dev.pileus.domain.copies.ReceiveRequest;
import dev.pileus.domain.volumes.CustomVolumeRefresh;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.VolumeCreation;
import dev.pileus.domain.volumes.VolumeRelocation;
import dev.pileus.domain.volumes.VolumeSnapshotsService;
import dev.pileus.domain.volumes.VolumesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import java.util.List;
import java.util.Map;

/// `/1.0/storage-pools/POOL/volumes`. Any member serves requests that need only the database; those
/// that touch files are forwarded to the member that stores the volume.
public final class VolumeRoutes implements Routes {
    static final String VOLUMES = "/1.0/storage-pools/{pool}/volumes";
    static final String CUSTOM = VOLUMES + "/custom/{name}";
    private static final String OTHER = VOLUMES + "/{type}/{name}";

    private final VolumesService volumes;
    private final VolumeCreation creation;
    private final VolumeRelocation relocation;
    private final CustomVolumeRefresh refresh;
    private final VolumeSnapshotsService snapshots;
    private final VolumeForwarding homes;
    private final TargetForwarding forwarding;
    private final BackupUploads backups;
    private final CopyRequests copies;

    public VolumeRoutes(
            VolumesService volumes,
            VolumeCreation creation,
            VolumeRelocation relocation,
            CustomVolumeRefresh refresh,
            VolumeSnapshotsService snapshots,
            VolumeForwarding homes,
            TargetForwarding forwarding,
            BackupUploads backups,
            CopyRequests copies) {
        this.volumes = volumes;
        this.creation = creation;
        this.relocation = relocation;
        this.refresh = refresh;
        this.snapshots = snapshots;
        this.homes = homes;
        this.forwarding = forwarding;
        this.backups = backups;
        this.copies = copies;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(VOLUMES, Access.PROJECT, request -> list(request, all(request)))
                .post(VOLUMES, Access.PROJECT, forwarding.byTarget(this::create))
                .get(VOLUMES + "/{type}", Access.PROJECT, this::listType)
                .post(VOLUMES + "/{type}", Access.PROJECT, forwarding.byTarget(this::create))
                .get(CUSTOM, Access.PROJECT, homes.anywhere(this::show))
                .put(CUSTOM, Access.PROJECT, homes.atHome(this::replace))
                .patch(CUSTOM, Access.PROJECT, homes.anywhere(this::patch))
                .post(CUSTOM, Access.PROJECT, homes.atHome(this::move))
                .delete(CUSTOM, Access.PROJECT, homes.atHome(this::delete))
                .get(CUSTOM + "/state", Access.PROJECT, homes.anywhere(this::state))
                .get(OTHER, Access.PROJECT, this::showOther);
    }

    private List<StorageVolume> all(Request request) {
        return all(volumes, request, request.parameter("pool"));
    }

    static List<StorageVolume> all(VolumesService volumes, Request request, String pool) {
        return request.allProjects() && request.caller().isUnrestricted()
                ? volumes.listAll(pool, request.target())
                : volumes.list(pool, request.project(), request.target());
    }

    private ApiResponse listType(Request request) {
        return list(request, ofType(request));
    }

    private List<StorageVolume> ofType(Request request) {
        var type = request.parameter("type");
        return all(request).stream().filter(volume -> volume.type().equals(type)).toList();
    }

    private ApiResponse list(Request request, List<StorageVolume> chosen) {
        var pool = request.parameter("pool");
        return Listing.of(
                request,
                chosen,
                volume -> volumes.url(pool, volume),
                volume -> Map.of("snapshot", volume.name().contains("/")));
    }

    private ApiResponse create(Request request) {
        request.requireAccessTo(volumes::owner);
        if (BackupUploads.isUpload(request)) {
            return backups.volume(request);
        }
        var wanted = request.document(NewVolume.class);
        var pool = request.parameter("pool");
        return switch (wanted.source().type()) {
            case "" -> {
                creation.create(pool, request.project(), wanted);
                // Answers a volume creation with 200 instead of 201, as section 1 of
                // `app/docs/contract.md` requires.
                yield ApiResponse.done();
            }
            case "copy" -> {
                homes.prepareCopy(request, wanted.source());
                yield homes.refreshAtHolder(request, wanted)
                        .orElseGet(() ->
                                ApiResponse.accepted(
                                        refresh.copy(pool, request.project(), wanted)));
            }
            case ReceiveRequest.TYPE ->
                    homes.refreshAtHolder(request, wanted)
                            .orElseGet(() -> copies.receive(request, wanted));
            default -> throw VolumeCreation.unknownSource(wanted.source().type());
        };
    }

    private ApiResponse show(Request request, StoredVolume volume) {
        var shown = volumes.show(volume);
        return ApiResponse.editable(shown, shown.writable());
    }

    /// Returns a volume that is not a custom volume, such as an instance's, which can be changed
    /// only through its instance.
    private ApiResponse showOther(Request request) {
        var name = request.parameter("name");
        return ofType(request).stream()
                .filter(volume -> volume.name().equals(name))
                .findFirst()
                .map(volume -> ApiResponse.editable(volume, volume.writable()))
                .orElseThrow(() -> new ApiException(404, "Storage volume not found"));
    }

    private ApiResponse replace(Request request, StoredVolume volume) {
        var snapshot = request.document(VolumeUpdate.class).restore();
        if (snapshot.isEmpty()) {
            return update(request, volume);
        }
        request.requireAccessTo(volumes::owner);
        snapshots.restore(volume, snapshot);
        return ApiResponse.done();
    }

    private ApiResponse update(Request request, StoredVolume volume) {
        request.requireAccessTo(volumes::owner);
        volumes.update(volume, request.edit(ConfigUpdate.class));
        return ApiResponse.done();
    }

    private ApiResponse move(Request request, StoredVolume volume) {
        request.requireAccessTo(volumes::owner);
        var wanted = request.document(VolumePost.class);
        if (wanted.migration()) {
            return copies.send(request, volume, "");
        }
        if (wanted.pool().isEmpty() && wanted.project().isEmpty()) {
            var renamed = volumes.rename(volume, wanted.name());
            return ApiResponse.created(volumes.url(renamed));
        }
        return ApiResponse.accepted(relocation.move(request.project(), volume, wanted));
    }

    private ApiResponse delete(Request request, StoredVolume volume) {
        request.requireAccessTo(volumes::owner);
        volumes.delete(volume);
        return ApiResponse.done();
    }

    /// Handles `PATCH` of a custom volume. On a pool with quotas it runs on the volume's member,
    /// since it may resize the volume; otherwise any member can update the database.
    private ApiResponse patch(Request request, StoredVolume volume) {
        return volumes.hasQuota(volume)
                ? homes.atHome(this::update).handle(request)
                : update(request, volume);
    }

    /// Returns a custom volume's disk usage from the member that stores it. A pool without quotas
    /// reports no usage, so the request is then not forwarded.
    private ApiResponse state(Request request, StoredVolume volume) {
        return volumes.hasQuota(volume)
                ? homes.atHome((_, found) -> ApiResponse.of(volumes.state(found))).handle(request)
                : ApiResponse.of(volumes.state(volume));
    }
}
