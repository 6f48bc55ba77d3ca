package dev.pileus.server.http.routes;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.Instance.InstancePost;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Json;
import dev.pileus.domain.Urls;
import dev.pileus.domain.backups.BackupOwner;
import dev.pileus.domain.backups.BackupsService;
import dev.pileus.domain.evacuation.OfflineMoveService;
import dev.pileus.domain.instances.InstanceLists;
import dev.pileus.domain.instances.InstanceLists.RecursionDepth;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.domain.instances.lifecycle.SnapshotsService;
import dev.pileus.domain.instances.power.PowerService;
import dev.pileus.domain.moves.MoveService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import tools.jackson.databind.node.ObjectNode;

/// `/1.0/instances`: lists instances, and reads or changes one on the member that hosts it.
public final class InstanceRoutes implements Routes {
    static final String INSTANCES = "/1.0/instances";
    static final String INSTANCE = INSTANCES + "/{name}";

    private final InstanceLists lists;
    private final InstancesService instances;
    private final MoveService moves;
    private final OfflineMoveService offlineMoves;
    private final PowerService power;
    private final SnapshotsService snapshots;
    private final BackupsService backups;
    private final InstanceForwarding homes;
    private final CopyRequests copies;

    public InstanceRoutes(
            InstanceLists lists,
            InstancesService instances,
            MoveService moves,
            OfflineMoveService offlineMoves,
            PowerService power,
            SnapshotsService snapshots,
            BackupsService backups,
            InstanceForwarding homes,
            CopyRequests copies) {
        this.lists = lists;
        this.instances = instances;
        this.moves = moves;
        this.offlineMoves = offlineMoves;
        this.power = power;
        this.snapshots = snapshots;
        this.backups = backups;
        this.homes = homes;
        this.copies = copies;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(INSTANCES, Access.PROJECT, this::list)
                .get(INSTANCE, Access.PROJECT, this::showAnywhere)
                .put(INSTANCE, Access.PROJECT, this::replaceAnywhere)
                .patch(INSTANCE, Access.PROJECT, homes.atHome(this::patch))
                .post(INSTANCE, Access.PROJECT, this::renameAnywhere)
                .delete(INSTANCE, Access.PROJECT, homes.atHome(this::delete))
                .get(INSTANCE + "/state", Access.PROJECT, homes.atHome(this::state))
                .put(INSTANCE + "/state", Access.PROJECT, homes.atHome(this::changeState));
    }

    private ApiResponse list(Request request) {
        var project =
                request.allProjects() && request.caller().isUnrestricted() ? "" : request.project();
        // Skips loading the instances if only their URLs are wanted and there is no filter; a
        // filter may test the status, which needs the full instances.
        if (!request.wantsObjects() && !Listing.isFiltered(request)) {
            return ApiResponse.of(lists.urls(project));
        }
        if (request.recursion() > 1) {
            return Listing.flowing(
                    request, lists.list(project, RecursionDepth.EVERYTHING), InstanceRoutes::url);
        }
        return Listing.flowing(
                request,
                lists.list(project, RecursionDepth.OBJECTS).map(PlainInstance::new),
                plain -> url(plain.instance()));
    }

    /// Returns an instance from the member that hosts it. Falls back on the database if that member
    /// is unreachable, unless the request asks for the instance's state too.
    private ApiResponse showAnywhere(Request request) {
        try {
            return homes.atHome(this::show).handle(request);
        } catch (ApiException e) {
            if (e.status() != 500 || request.wantsObjects()) {
                throw e;
            }
            var instance = instances.find(request.project(), request.parameter("name"));
            if (instances.isHere(instance)) {
                throw e;
            }
            return plain(lists.showStored(instance));
        }
    }

    private ApiResponse show(Request request, StoredInstance instance) {
        if (!request.wantsObjects()) {
            return plain(lists.show(instance, RecursionDepth.OBJECTS));
        }
        var shown = lists.show(instance, RecursionDepth.EVERYTHING);
        var stored = backups.list(BackupOwner.of(instance));
        if (stored.isEmpty()) {
            return ApiResponse.editable(shown, shown.writable());
        }
        ObjectNode whole = Json.mapper().valueToTree(shown);
        whole.set("backups", Json.mapper().valueToTree(stored));
        return ApiResponse.editable(whole, shown.writable());
    }

    private static ApiResponse plain(Instance instance) {
        return ApiResponse.editable(new PlainInstance(instance), instance.writable());
    }

    /// Keeps `disk_only` from a member that would ignore it, and overwrite the configuration.
    private ApiResponse replaceAnywhere(Request request) {
        var instance = instances.find(request.project(), request.parameter("name"));
        if (!instances.isHere(instance) && request.document(RestoreOptions.class).diskOnly()) {
            instances.requireRelease(
                    instance, ApiExtensions.countWith("instance_snapshot_disk_only_restore"));
        }
        return homes.atHome(this::replace).handle(request);
    }

    private ApiResponse replace(Request request, StoredInstance instance) {
        var restore = request.document(InstanceUpdate.class).restore();
        if (!restore.isEmpty()) {
            var options = request.document(RestoreOptions.class);
            if (options.stateful()) {
                throw new ApiException(400, "Stateful snapshots are not supported by this server");
            }
            // Strips the instance name, since stock clients send the snapshot to restore as
            // INSTANCE/SNAPSHOT.
            var snapshot = restore.substring(restore.indexOf('/') + 1);
            return ApiResponse.accepted(
                    snapshots.restoring(instance, snapshot, options.diskOnly()));
        }
        return ApiResponse.accepted(
                instances.updating(instance, request.edit(InstanceUpdate.class)));
    }

    private ApiResponse patch(Request request, StoredInstance instance) {
        instances.update(instance, request.edit(InstanceUpdate.class));
        return ApiResponse.done();
    }

    /// Handles a rename or move of an instance. Serves it on this member if it moves an instance on
    /// a shared pool away from an offline member, and otherwise on the member that hosts the
    /// instance.
    private ApiResponse renameAnywhere(Request request) {
        var instance = instances.find(request.project(), request.parameter("name"));
        return !request.target().isEmpty() && offlineMoves.applies(instance)
                ? ApiResponse.accepted(
                        offlineMoves.moving(
                                instance, request.document(InstancePost.class), request.target()))
                : homes.atHome(this::rename).handle(request);
    }

    private ApiResponse rename(Request request, StoredInstance instance) {
        var wanted = request.document(InstancePost.class);
        if (!(request.target() + wanted.project() + wanted.pool()).isEmpty()) {
            return ApiResponse.accepted(moves.moving(instance, wanted, request.target()));
        }
        return wanted.migration()
                ? copies.send(request, instance, "")
                : ApiResponse.accepted(instances.renaming(instance, wanted.name()));
    }

    private ApiResponse delete(Request request, StoredInstance instance) {
        return ApiResponse.accepted(instances.deleting(instance));
    }

    private ApiResponse state(Request request, StoredInstance instance) {
        return ApiResponse.of(lists.state(instance));
    }

    private ApiResponse changeState(Request request, StoredInstance instance) {
        return ApiResponse.accepted(
                power.change(instance, request.document(InstanceStateChange.class)));
    }

    private static String url(Instance instance) {
        return Urls.in(instance.project(), "instances", instance.name());
    }

    /// Omits the keys that only a deeper recursion fills, as Incus does. pylxd copies every key
    /// into its object, where even a null `snapshots` or `state` replaces the member of that name.
    record PlainInstance(
            @JsonUnwrapped @JsonIgnoreProperties({"state", "snapshots"}) Instance instance) {}

    /// The fields of a `PUT` that qualify its `restore`.
    record RestoreOptions(boolean diskOnly, boolean stateful) {}
}
