package dev.pileus.server.http;

import java.util.regex.Pattern;

/// Maps `/1.0/containers`, which older clients of LXD use, to `/1.0/instances`. The path is
/// rewritten before routing and forwarding, so the alias has no access rules of its own, and
/// members of an older release need not know it.
final class ContainersAlias {
    private static final Pattern PREFIX = Pattern.compile("/1\\.0/containers(?=[/?]|$)");

    private ContainersAlias() {}

    /// Returns the canonical form of an encoded path, which may have a query.
    static String resolve(String path) {
        var prefix = PREFIX.matcher(path);
        return prefix.lookingAt() ? "/1.0/instances" + path.substring(prefix.end()) : path;
    }
}
