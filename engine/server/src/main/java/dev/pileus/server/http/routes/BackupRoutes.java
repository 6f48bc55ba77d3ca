package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.NewBackup;
import dev.pileus.domain.backups.BackupOwner;
import dev.pileus.domain.backups.BackupsService;
import dev.pileus.domain.backups.ExportService;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.VolumesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.RouteTable.RouteHandler;
import dev.pileus.server.http.Routes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Serves `…/backups` of instances and custom volumes. A backup is written on the member that has
/// its instance or volume, and downloaded from the member that stores it. Any member can list,
/// show, rename and delete backups.
public final class BackupRoutes implements Routes {
    private static final String FILE = "application/octet-stream";

    private final BackupsService backups;
    private final ExportService exports;
    private final VolumesService volumes;
    private final InstanceForwarding instanceHomes;
    private final VolumeForwarding volumeHomes;
    private final Forwarder forwarder;

    public BackupRoutes(
            BackupsService backups,
            ExportService exports,
            VolumesService volumes,
            InstanceForwarding instanceHomes,
            VolumeForwarding volumeHomes,
            Forwarder forwarder) {
        this.backups = backups;
        this.exports = exports;
        this.volumes = volumes;
        this.instanceHomes = instanceHomes;
        this.volumeHomes = volumeHomes;
        this.forwarder = forwarder;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        add(
                table,
                InstanceRoutes.INSTANCE + "/backups",
                instanceHomes.atHome(ofInstance(this::create)),
                action -> instanceHomes.anywhere(ofInstance(action)));
        add(
                table,
                VolumeRoutes.CUSTOM + "/backups",
                volumeHomes.atHome(ofVolume(this::create)),
                action -> volumeHomes.anywhere(ofVolume(action)));
    }

    private void add(
            RouteTable.Builder table,
            String all,
            RouteHandler create,
            Function<Action, RouteHandler> anywhere) {
        var one = all + "/{backup}";
        table.get(all, Access.PROJECT, anywhere.apply(this::list))
                .post(all, Access.PROJECT, create)
                .get(one, Access.PROJECT, anywhere.apply(this::show))
                .post(one, Access.PROJECT, anywhere.apply(this::rename))
                .delete(one, Access.PROJECT, anywhere.apply(this::delete))
                .get(one + "/export", Access.PROJECT, anywhere.apply(this::download));
    }

    /// Handles a request about the backups of an instance or volume.
    @FunctionalInterface
    private interface Action {
        ApiResponse handle(Request request, BackupOwner owner);
    }

    private static BiFunction<Request, StoredInstance, ApiResponse> ofInstance(Action action) {
        return (request, instance) -> action.handle(request, BackupOwner.of(instance));
    }

    private BiFunction<Request, StoredVolume, ApiResponse> ofVolume(Action action) {
        return (request, volume) -> {
            request.requireAccessTo(volumes::owner);
            return action.handle(request, BackupOwner.of(volume, volumes.url(volume)));
        };
    }

    private ApiResponse show(Request request, BackupOwner owner) {
        return ApiResponse.of(backups.find(owner, name(request)).shown());
    }

    private ApiResponse delete(Request request, BackupOwner owner) {
        return ApiResponse.accepted(backups.deleting(owner, name(request)));
    }

    private static String name(Request request) {
        return request.parameter("backup");
    }

    private ApiResponse list(Request request, BackupOwner owner) {
        return Listing.of(request, backups.list(owner), backup -> owner.url(backup.name()));
    }

    private ApiResponse create(Request request, BackupOwner owner) {
        var wanted = request.document(NewBackup.class);
        if (!request.header("Accept").equals(FILE)) {
            return ApiResponse.accepted(backups.creating(owner, wanted));
        }
        var caller = request.caller();
        return new ApiResponse.Stream(
                200,
                Map.of("Content-Type", FILE),
                output ->
                        caller.call(() -> {
                            exports.stream(owner, wanted, output);
                            return output;
                        }));
    }

    private ApiResponse rename(Request request, BackupOwner owner) {
        return ApiResponse.accepted(
                backups.renaming(owner, name(request), request.document(NewName.class).text()));
    }

    private ApiResponse download(Request request, BackupOwner owner) {
        var backup = backups.find(owner, name(request));
        if (!backups.isHere(backup)) {
            return forwarder.forward(request, backup.location());
        }
        var file = backups.retrieve(owner, backup);
        try {
            var headers =
                    HostFile.headers(backup.name(), Files.size(file), backup.shown().createdAt());
            return new ApiResponse.Stream(200, headers, output -> Files.copy(file, output));
        } catch (IOException e) {
            throw new ApiException(404, "The file of the backup is missing on its member");
        }
    }
}
