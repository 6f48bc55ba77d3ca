package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.domain.backups.ImportOptions;
import dev.pileus.domain.backups.ImportService;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.TargetForwarding;
import java.util.Locale;

/// Handles `POST /1.0/instances` and `POST …/volumes/custom` when the body is a backup archive to
/// import. The import options come in `X-Incus-…` or `X-LXD-…` headers.
public final class BackupUploads {
    private final ImportService imports;
    private final TargetForwarding forwarding;

    public BackupUploads(ImportService imports, TargetForwarding forwarding) {
        this.imports = imports;
        this.forwarding = forwarding;
    }

    /// Returns whether the request body is an uploaded file, by its `Content-Type`. A body without
    /// that header counts as JSON, since Ansible sends JSON that way.
    static boolean isUpload(Request request) {
        return request.header("Content-Type")
                .toLowerCase(Locale.ROOT)
                .startsWith("application/octet-stream");
    }

    /// Imports an instance from an uploaded backup. If `?target=` names another member, the archive
    /// is forwarded to it unread.
    ApiResponse instance(Request request) {
        return request.target().startsWith("@")
                ? instanceHere(request)
                : forwarding.byTarget(this::instanceHere).handle(request);
    }

    private ApiResponse instanceHere(Request request) {
        var options =
                ImportOptions.parse(
                        header(request, "name"),
                        header(request, "pool"),
                        request.target(),
                        header(request, "config"),
                        header(request, "devices"));
        return ApiResponse.accepted(
                imports.importInstance(request.project(), options, request.body()));
    }

    /// Imports a volume on this member.
    ApiResponse volume(Request request) {
        var type = header(request, "type");
        if (!type.isEmpty() && !type.equals("backup")) {
            throw new ApiException(
                    400, "Volumes of type \"%s\" are not supported by this server".formatted(type));
        }
        return ApiResponse.accepted(
                imports.importVolume(
                        request.project(),
                        request.parameter("pool"),
                        header(request, "name"),
                        request.body()));
    }

    private static String header(Request request, String name) {
        var value = request.textHeader("X-Incus-" + name);
        return value.isEmpty() ? request.textHeader("X-LXD-" + name) : value;
    }
}
