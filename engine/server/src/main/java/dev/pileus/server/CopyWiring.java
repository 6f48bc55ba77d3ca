package dev.pileus.server;

import dev.pileus.domain.copies.CopyOperations;
import dev.pileus.domain.copies.CopySource;
import dev.pileus.domain.copies.InstanceCopyTarget;
import dev.pileus.domain.copies.VolumeCopyTarget;
import dev.pileus.domain.instances.creation.InstanceDelivery;
import dev.pileus.server.copies.DialedSocket;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.routes.CopyRequests;
import java.time.Duration;

/// Creates the services for copies between servers.
final class CopyWiring {
    /// How long the websocket secrets of a copy operation are valid; the other server may try
    /// several addresses first.
    private static final Duration EXPIRY = Duration.ofMinutes(2);

    private CopyWiring() {}

    /// Creates the handler of requests that copy instances and volumes to or from another server.
    ///
    /// @param delivery transfers received instances to other members
    static CopyRequests requests(
            BaseWiring base,
            InstanceWiring instances,
            ImageAndVolumeWiring storage,
            InstanceDelivery delivery,
            Forwarder forwarder) {
        var operations =
                new CopyOperations(
                        base.global,
                        base.operations,
                        DialedSocket::dial,
                        InstanceAccessWiring.secrets(base.sources.random()),
                        EXPIRY);
        return new CopyRequests(
                base.here,
                new CopySource(
                        operations, base.differences, instances.reading(), storage.reading()),
                new InstanceCopyTarget(
                        operations,
                        base.differences,
                        instances.imports(delivery),
                        instances.refresh),
                new VolumeCopyTarget(
                        operations, base.differences, storage.creation, storage.refresh),
                forwarder);
    }
}
