package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.NewBackup;
import dev.pileus.domain.backups.BackupOwner;
import dev.pileus.domain.backups.BackupsService;
import dev.pileus.domain.backups.ExportService;
import dev.pileus.domain.instances.InstancesService;
import dev.pileus.domain.volumes.VolumesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.Function;

/// `…/backups` of instances and custom volumes. A backup is written on the member that has its
/// instance or volume, and downloaded from the member that stores it. Any member serves the rest.
public final class BackupRoutes implements Routes {
    private static final String FILE = "application/octet-stream";

    private final BackupsService backups;
    private final ExportService exports;
    private final InstancesService instances;
    private final VolumesService volumes;
    private final Forwarder forwarder;

    /// The instance or volume that a request names.
    ///
    /// @param member its member; empty for this one
    private record Located(BackupOwner owner, String member) {}

    public BackupRoutes(
            BackupsService backups,
            ExportService exports,
            InstancesService instances,
            VolumesService volumes,
            Forwarder forwarder) {
        this.backups = backups;
        this.exports = exports;
        this.instances = instances;
        this.volumes = volumes;
        this.forwarder = forwarder;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        add(table, InstanceRoutes.INSTANCE + "/backups", this::instance);
        add(table, VolumeRoutes.CUSTOM + "/backups", this::volume);
    }

    private void add(RouteTable.Builder table, String all, Function<Request, Located> find) {
        var one = all + "/{backup}";
        table.get(all, Access.PROJECT, request -> list(request, find.apply(request).owner()))
                .post(all, Access.PROJECT, request -> create(request, find.apply(request)))
                .get(
                        one,
                        Access.PROJECT,
                        request ->
                                ApiResponse.of(
                                        backups.find(find.apply(request).owner(), name(request))
                                                .shown()))
                .post(one, Access.PROJECT, request -> rename(request, find.apply(request).owner()))
                .delete(
                        one,
                        Access.PROJECT,
                        request ->
                                ApiResponse.accepted(
                                        backups.deleting(
                                                find.apply(request).owner(), name(request))))
                .get(
                        one + "/export",
                        Access.PROJECT,
                        request -> download(request, find.apply(request).owner()));
    }

    private Located instance(Request request) {
        var instance = instances.find(request.project(), request.parameter("name"));
        return new Located(
                BackupOwner.of(instance), instances.isHere(instance) ? "" : instance.location());
    }

    private Located volume(Request request) {
        VolumeSnapshotRoutes.demandOwn(request, volumes);
        var volume =
                volumes.find(
                        request.parameter("pool"),
                        request.project(),
                        request.parameter("name"),
                        request.target());
        return new Located(
                BackupOwner.of(volume, volumes.url(volume)),
                volumes.isHere(volume) ? "" : volume.location());
    }

    private static String name(Request request) {
        return request.parameter("backup");
    }

    private ApiResponse list(Request request, BackupOwner owner) {
        return Listing.of(request, backups.list(owner), backup -> owner.url(backup.name()));
    }

    private ApiResponse create(Request request, Located located) {
        if (!located.member().isEmpty()) {
            return forwarder.forward(request, located.member());
        }
        var wanted = request.document(NewBackup.class);
        if (!request.header("Accept").equals(FILE)) {
            return ApiResponse.accepted(backups.creating(located.owner(), wanted));
        }
        var caller = request.caller();
        return new ApiResponse.Stream(
                200,
                Map.of("Content-Type", FILE),
                output ->
                        caller.call(() -> {
                            exports.stream(located.owner(), wanted, output);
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
