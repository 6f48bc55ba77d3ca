package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.domain.backups.ImportOptions;
import dev.pileus.domain.backups.ImportService;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.TargetForwarding;
import java.util.Locale;

/// The form of `POST /1.0/instances` and `POST …/volumes/custom` whose body is a backup. Its
/// options come in `X-Incus-…` or `X-LXD-…` headers.
public final class BackupUploads {
    private final ImportService imports;
    private final TargetForwarding forwarding;

    public BackupUploads(ImportService imports, TargetForwarding forwarding) {
        this.imports = imports;
        this.forwarding = forwarding;
    }

    /// Returns whether the body is a file. Ansible sends JSON without a type, so none counts as
    /// JSON.
    static boolean isUpload(Request request) {
        return request.header("Content-Type")
                .toLowerCase(Locale.ROOT)
                .startsWith("application/octet-stream");
    }

    /// Imports an instance. An archive for a named member is passed on unread.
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
