package dev.pileus.server.http.routes;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.InstanceSnapshot.SnapshotUpdate;
import dev.pileus.domain.Urls;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.SnapshotsService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;

/// Serves `/1.0/instances/NAME/snapshots`: lists, creates, edits, renames and deletes an instance's
/// snapshots on the member that hosts it.
public final class SnapshotRoutes implements Routes {
    private static final String SNAPSHOTS = InstanceRoutes.INSTANCE + "/snapshots";
    private static final String SNAPSHOT = SNAPSHOTS + "/{snapshot}";

    private final SnapshotsService snapshots;
    private final InstanceForwarding homes;
    private final CopyRequests copies;

    public SnapshotRoutes(
            SnapshotsService snapshots, InstanceForwarding homes, CopyRequests copies) {
        this.snapshots = snapshots;
        this.homes = homes;
        this.copies = copies;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(SNAPSHOTS, Access.PROJECT, homes.atHome(this::list))
                .post(SNAPSHOTS, Access.PROJECT, homes.atHome(this::take))
                .get(SNAPSHOT, Access.PROJECT, homes.atHome(this::show))
                .putAndPatch(SNAPSHOT, Access.PROJECT, homes.atHome(this::expire))
                .post(SNAPSHOT, Access.PROJECT, homes.atHome(this::rename))
                .delete(SNAPSHOT, Access.PROJECT, homes.atHome(this::delete));
    }

    private ApiResponse list(Request request, StoredInstance instance) {
        return Listing.of(
                request,
                snapshots.list(instance),
                snapshot ->
                        Urls.in(
                                instance.project(),
                                "instances",
                                instance.name(),
                                "snapshots",
                                snapshot.name()));
    }

    private ApiResponse take(Request request, StoredInstance instance) {
        return ApiResponse.accepted(
                snapshots.taking(instance, request.document(NewSnapshot.class)));
    }

    private ApiResponse show(Request request, StoredInstance instance) {
        var snapshot = snapshots.get(instance, request.parameter("snapshot"));
        return ApiResponse.editable(snapshot, writable(snapshot));
    }

    private ApiResponse expire(Request request, StoredInstance instance) {
        var wanted = request.document(SnapshotUpdate.class);
        snapshots.expire(
                instance,
                request.parameter("snapshot"),
                present -> {
                    request.requireVersion(new SnapshotUpdate(present));
                    return wanted.expiresAt();
                });
        return ApiResponse.done();
    }

    private ApiResponse rename(Request request, StoredInstance instance) {
        if (CopyRequests.isMigration(request)) {
            return copies.send(request, instance, request.parameter("snapshot"));
        }
        return ApiResponse.accepted(
                snapshots.renaming(
                        instance,
                        request.parameter("snapshot"),
                        request.document(NewName.class).text()));
    }

    private ApiResponse delete(Request request, StoredInstance instance) {
        return ApiResponse.accepted(snapshots.deleting(instance, request.parameter("snapshot")));
    }

    private static SnapshotUpdate writable(InstanceSnapshot snapshot) {
        return new SnapshotUpdate(snapshot.expiresAt());
    }
}
