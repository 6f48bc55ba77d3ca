package dev.pileus.server.http.routes;

import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.api.VolumeSnapshot.VolumeSnapshotUpdate;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.VolumeSnapshotsService;
import dev.pileus.domain.volumes.VolumesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import tools.jackson.databind.JsonNode;

/// Serves `/1.0/storage-pools/POOL/volumes/custom/NAME/snapshots`: lists, creates, edits, renames
/// and deletes a custom volume's snapshots.
public final class VolumeSnapshotRoutes implements Routes {
    private static final String SNAPSHOTS = VolumeRoutes.CUSTOM + "/snapshots";
    private static final String SNAPSHOT = SNAPSHOTS + "/{snapshot}";

    private final VolumesService volumes;
    private final VolumeSnapshotsService snapshots;
    private final VolumeForwarding homes;
    private final CopyRequests copies;

    public VolumeSnapshotRoutes(
            VolumesService volumes,
            VolumeSnapshotsService snapshots,
            VolumeForwarding homes,
            CopyRequests copies) {
        this.volumes = volumes;
        this.snapshots = snapshots;
        this.homes = homes;
        this.copies = copies;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(SNAPSHOTS, Access.PROJECT, homes.anywhere(this::list))
                .post(SNAPSHOTS, Access.PROJECT, homes.atHome(this::create))
                .get(SNAPSHOT, Access.PROJECT, homes.anywhere(this::show))
                .putAndPatch(SNAPSHOT, Access.PROJECT, homes.anywhere(this::update))
                .post(SNAPSHOT, Access.PROJECT, homes.atHome(this::rename))
                .delete(SNAPSHOT, Access.PROJECT, homes.atHome(this::delete));
    }

    private ApiResponse list(Request request, StoredVolume volume) {
        return Listing.of(
                request,
                VolumeSnapshotsService.list(volume),
                snapshot -> volumes.url(volume, snapshot));
    }

    private ApiResponse create(Request request, StoredVolume volume) {
        request.requireAccessTo(volumes::owner);
        return ApiResponse.accepted(
                snapshots.create(volume, request.document(NewVolumeSnapshot.class)));
    }

    private ApiResponse show(Request request, StoredVolume volume) {
        var snapshot = VolumeSnapshotsService.known(volume, request.parameter("snapshot")).shown();
        return ApiResponse.editable(snapshot, snapshot.writable());
    }

    private ApiResponse update(Request request, StoredVolume volume) {
        request.requireAccessTo(volumes::owner);
        var edit = request.edit(VolumeSnapshotUpdate.class);
        // an explicit null removes the expiry, although PATCH otherwise ignores nulls
        var forever = request.document(JsonNode.class).path("expires_at").isNull();
        snapshots.update(
                volume,
                request.parameter("snapshot"),
                present -> {
                    var wanted = edit.apply(present);
                    return forever ? new VolumeSnapshotUpdate(wanted.description(), null) : wanted;
                });
        return ApiResponse.done();
    }

    private ApiResponse rename(Request request, StoredVolume volume) {
        request.requireAccessTo(volumes::owner);
        if (CopyRequests.isMigration(request)) {
            return copies.send(request, volume, request.parameter("snapshot"));
        }
        return ApiResponse.accepted(
                snapshots.rename(
                        volume,
                        request.parameter("snapshot"),
                        request.document(NewName.class).text()));
    }

    private ApiResponse delete(Request request, StoredVolume volume) {
        request.requireAccessTo(volumes::owner);
        return ApiResponse.accepted(snapshots.delete(volume, request.parameter("snapshot")));
    }
}
