package dev.pileus.domain.profiles;

import dev.pileus.api.ApiException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/// Validates the paths of disks and device nodes.
public final class MountTargets {
    private static final int LONGEST_FILE_NAME = 255;

    private MountTargets() {}

    /// Rejects a path in a container at which nothing can be mounted.
    public static void check(String target) {
        if (List.of(target.split("/", -1)).contains("..")) {
            throw new ApiException(400, "The path must not contain \"..\"");
        }
        if (!target.startsWith("/")) {
            throw new ApiException(
                    400,
                    "The path must be absolute: a relative one is not supported by this server");
        }
        var path = Path.of(target).normalize();
        if (path.startsWith("/proc") || path.startsWith("/sys")) {
            throw new ApiException(
                    400,
                    "The kernel has its own files there: paths in /proc and /sys are not supported by this server");
        }
        for (var name : path) {
            if (name.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_FILE_NAME) {
                throw new ApiException(400, "The path has a name of more than 255 bytes");
            }
        }
    }
}
