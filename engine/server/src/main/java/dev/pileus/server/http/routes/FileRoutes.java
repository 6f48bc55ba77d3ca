package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.files.FileChange;
import dev.pileus.domain.instances.files.FileEntry;
import dev.pileus.domain.instances.files.FileEntry.FileKind;
import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.instances.files.FileTree;
import dev.pileus.domain.instances.files.FileTree.FileOpenMode;
import dev.pileus.domain.instances.files.FilesService;
import dev.pileus.domain.instances.files.FilesService.Done;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.ClientPlaces;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.sftp.SftpSession;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/// Serves `/1.0/instances/NAME/files?path=` and `/sftp`, which read and write an instance's files.
/// See section 16.2 of `app/docs/contract.md`.
public final class FileRoutes implements Routes {
    private static final String FILES = "/1.0/instances/{name}/files";
    private static final String SFTP = "sftp";
    private static final int LONGEST_LINK = 4096;
    private static final int PIECE = 1 << 18;
    private static final int USUAL_DIRECTORY = 0755;

    /// The idle timeout of SFTP sessions; long, since a mount or an open editor may cause no
    /// traffic.
    private static final Duration IDLE_TIMEOUT = Duration.ofHours(8);

    private final ClientPlaces sessions = new ClientPlaces(64);
    private final FilesService files;
    private final GuestForwarding homes;

    public FileRoutes(FilesService files, GuestForwarding homes) {
        this.files = files;
        this.homes = homes;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(FILES, Access.PROJECT, homes.atHome(mapFileErrors(this::show)))
                .head(FILES, Access.PROJECT, homes.atHome(mapFileErrors(this::describe)))
                .post(FILES, Access.PROJECT, homes.atHome(mapFileErrors(this::push)))
                .delete(FILES, Access.PROJECT, homes.atHome(mapFileErrors(this::delete)))
                .get(
                        "/1.0/instances/{name}/sftp",
                        Access.PROJECT,
                        homes.atHome(mapFileErrors(this::talk)));
    }

    private ApiResponse show(Request request, HostedInstance guest) {
        var path = path(request);
        try (var tree = files.open(guest)) {
            var entry = tree.entry(path, false);
            var answer =
                    switch (entry.kind()) {
                        case DIRECTORY ->
                                new ApiResponse.Described(tree.names(path), FileHeaders.of(entry));
                        case SYMLINK -> link(path, entry, tree.target(path));
                        case FILE, OTHER -> content(path, tree);
                    };
            files.publish(Done.RETRIEVED, guest, path);
            return answer;
        }
    }

    private static ApiResponse link(String path, FileEntry entry, String target) {
        var bytes = target.getBytes(StandardCharsets.UTF_8);
        return new ApiResponse.Stream(
                200, headers(path, entry, bytes.length), output -> output.write(bytes));
    }

    /// Streams a file. Omits the length for size 0, which kernel files such as those in `/proc`
    /// report despite having content.
    private static ApiResponse content(String path, FileTree tree) {
        try (var file = tree.open(path, FileOpenMode.READ)) {
            var entry = file.entry();
            var content = file.release();
            var headers = headers(path, entry, entry.size());
            var length = entry.size() == 0 ? Long.MAX_VALUE : entry.size();
            if (entry.size() == 0) {
                headers.remove("Content-Length");
            }
            return new ApiResponse.Stream(
                    200,
                    headers,
                    output -> {
                        try (content) {
                            content.transferTo(0, length, Channels.newChannel(output));
                        }
                    });
        }
    }

    private static Map<String, String> headers(String path, FileEntry entry, long length) {
        var name = path.substring(path.lastIndexOf('/') + 1);
        var headers = new HashMap<>(HostFile.headers(name, length, entry.modified()));
        headers.putAll(FileHeaders.of(entry));
        return headers;
    }

    private ApiResponse describe(Request request, HostedInstance guest) {
        try (var tree = files.open(guest)) {
            var entry = tree.entry(path(request), false);
            var headers = new HashMap<>(FileHeaders.of(entry));
            headers.put(
                    "Content-Type",
                    entry.kind() == FileKind.FILE
                            ? "application/octet-stream"
                            : "application/json");
            headers.put(
                    "Content-Length",
                    Long.toString(entry.kind() == FileKind.FILE ? entry.size() : 0));
            return new ApiResponse.Stream(200, headers, output -> {});
        }
    }

    private ApiResponse push(Request request, HostedInstance guest) {
        var path = path(request);
        var wanted = FileHeaders.read(request);
        try (var tree = files.open(guest)) {
            switch (wanted.kind()) {
                case FILE -> write(request, tree, path, wanted);
                case DIRECTORY -> makeDirectory(tree, path, wanted.change());
                case SYMLINK -> {
                    tree.makeLink(path, target(request));
                    tree.change(path, false, wanted.change());
                }
                case OTHER -> throw new IllegalStateException("nobody can ask for that");
            }
        }
        files.confirm(guest);
        files.publish(Done.PUSHED, guest, path);
        return ApiResponse.done();
    }

    private static void write(
            Request request, FileTree tree, String path, FileHeaders.Wanted wanted) {
        var opening = wanted.append() ? FileOpenMode.APPEND : FileOpenMode.OVERWRITE;
        try (var file = tree.open(path, opening)) {
            // Buffers the upload, since each write to the instance's file system is a call on a
            // thread of its own.
            var content = new BufferedOutputStream(Channels.newOutputStream(file.content()), PIECE);
            request.body().transferTo(content);
            content.flush();
            file.change(wanted.change());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Creates a directory; an existing one is left unchanged.
    private static void makeDirectory(FileTree tree, String path, FileChange change) {
        try {
            tree.makeDirectory(path, USUAL_DIRECTORY);
        } catch (FileProblem e) {
            if (e.kind() == FileProblem.Kind.PRESENT
                    && tree.entry(path, true).kind() == FileKind.DIRECTORY) {
                return;
            }
            throw e;
        }
        tree.change(path, false, change);
    }

    private static String target(Request request) {
        try {
            var target = request.body().readNBytes(LONGEST_LINK);
            return new String(target, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ApiResponse delete(Request request, HostedInstance guest) {
        var path = path(request);
        try (var tree = files.open(guest)) {
            if (tree.entry(path, false).kind() == FileKind.DIRECTORY) {
                tree.removeDirectory(path);
            } else {
                tree.removeFile(path);
            }
        }
        files.confirm(guest);
        files.publish(Done.DELETED, guest, path);
        return ApiResponse.done();
    }

    private ApiResponse talk(Request request, HostedInstance guest) {
        if (!request.header("Upgrade").equalsIgnoreCase(SFTP)) {
            throw new ApiException(400, "Missing or invalid upgrade header");
        }
        // fail before the upgrade, while an HTTP error can still be sent
        files.open(guest).close();
        var place = sessions.of(request.caller());
        return new ApiResponse.Upgrade(
                SFTP,
                tunnel -> {
                    if (!place.tryAcquire()) {
                        tunnel.close();
                        return;
                    }
                    tunnel.allowSilence(IDLE_TIMEOUT);
                    try (tunnel;
                            var tree = files.open(guest)) {
                        new SftpSession(tunnel.in(), tunnel.out(), tree, () -> files.confirm(guest))
                                .serve();
                    } finally {
                        place.release();
                    }
                });
    }

    private static String path(Request request) {
        var path = request.query("path");
        if (path.isEmpty()) {
            throw new ApiException(400, "Missing path argument");
        }
        return path;
    }

    /// Wraps a handler to map each [FileProblem] to an HTTP error.
    private static BiFunction<Request, HostedInstance, ApiResponse> mapFileErrors(
            BiFunction<Request, HostedInstance, ApiResponse> work) {
        return (request, guest) -> {
            try {
                return work.apply(request, guest);
            } catch (FileProblem problem) {
                throw switch (problem.kind()) {
                    case ABSENT -> new ApiException(404, "Not Found");
                    case PRESENT -> new ApiException(409, problem.words());
                    case DENIED -> new ApiException(403, problem.words());
                    case IMPOSSIBLE -> new ApiException(400, problem.words());
                };
            }
        };
    }
}
