package dev.pileus.model.hosts;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Route;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The name under which the console stores a cluster's host settings and its rolling maintenance.
///
/// @param alias a file in which the key is recorded, so that it can be found by the connection's
///   address
public record ClusterKey(String name, Optional<Path> alias) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterKey.class);

    /// Returns a cluster's certificate fingerprint. Members that wait for an update do not report
    /// it, so the pinned fingerprint or the connection's address is the fallback.
    ///
    /// @param directory the console's configuration directory
    public static ClusterKey of(Path directory, ClusterConnection connection) {
        var address = connection.connection().endpoints().getFirst() + network(connection.route());
        var name = UUID.nameUUIDFromBytes(address.getBytes(StandardCharsets.UTF_8));
        var alias = directory.resolve(RunAccess.FOLDER).resolve(name + ".cluster");
        var key =
                Optional.of(connection.server().environment().certificateFingerprint())
                        .filter(ClusterKey::isKey)
                        .or(() -> connection.connection().pin().map(Fingerprint::hex))
                        .or(() -> aliased(alias))
                        .orElse(name.toString());
        return new ClusterKey(key, Optional.of(alias));
    }

    /// Distinguishes the networks in which a private address may repeat.
    private static String network(Route route) {
        return switch (route) {
            case Route.Bastion(var host) -> " " + host;
            case Route.Proxy proxy -> " " + proxy;
            case Route.Environment _, Route.Direct _, Route.MemberSocket _ -> "";
        };
    }

    private static boolean isKey(String text) {
        return text.matches("[0-9a-f]{1,128}");
    }

    private static Optional<String> aliased(Path alias) {
        try {
            return Optional.of(LimitedInput.smallText(alias)).filter(ClusterKey::isKey);
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    /// Records the key under the connection's address, for when the cluster cannot tell it.
    public void remember() {
        alias.filter(file -> !aliased(file).equals(Optional.of(name))).ifPresent(this::writeTo);
    }

    private void writeTo(Path file) {
        try {
            DurableFiles.writePrivate(file, name);
        } catch (IOException failed) {
            LOG.warn("Cannot write {}", file, failed);
        }
    }
}
