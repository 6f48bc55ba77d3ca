package dev.pileus.server.http.routes;

import dev.pileus.api.NewInstance;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.copies.CopySource;
import dev.pileus.domain.copies.CopySource.SendRequest;
import dev.pileus.domain.copies.InstanceCopyTarget;
import dev.pileus.domain.copies.ReceiveRequest;
import dev.pileus.domain.copies.VolumeCopyTarget;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Request;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Handles the requests that copy an instance, a volume or a snapshot to or from another server.
public final class CopyRequests {
    private final ThisMember here;
    private final CopySource source;
    private final InstanceCopyTarget instances;
    private final VolumeCopyTarget volumes;
    private final Forwarder forwarder;

    public CopyRequests(
            ThisMember here,
            CopySource source,
            InstanceCopyTarget instances,
            VolumeCopyTarget volumes,
            Forwarder forwarder) {
        this.here = here;
        this.source = source;
        this.instances = instances;
        this.volumes = volumes;
        this.forwarder = forwarder;
    }

    private record Creation(ReceiveRequest source) {}

    /// Returns whether a `POST` to a snapshot asks for its migration instead of a new name.
    static boolean isMigration(Request request) {
        return request.document(SendRequest.class).migration();
    }

    /// Starts the operation that sends an instance, or one of its snapshots, to another server.
    ///
    /// @param snapshot empty for the instance itself
    ApiResponse send(Request request, StoredInstance instance, String snapshot) {
        return ApiResponse.accepted(
                source.sendInstance(instance, snapshot, request.document(SendRequest.class)));
    }

    /// Starts the operation that sends a custom volume, or one of its snapshots, to another server.
    ///
    /// @param snapshot empty for the volume itself
    ApiResponse send(Request request, StoredVolume volume, String snapshot) {
        return ApiResponse.accepted(
                source.sendVolume(
                        request.project(), volume, snapshot, request.document(SendRequest.class)));
    }

    /// Starts receiving an instance from another server. The request is passed to the member that
    /// hosts the existing instance or, for a new one, to the member that `?target=` names.
    ///
    /// @param existing the instance to refresh, if any
    ApiResponse receive(Request request, NewInstance wanted, Optional<StoredInstance> existing) {
        var target = request.target();
        var member = existing.map(StoredInstance::location).orElse(target);
        if (here.isClustered()
                && !member.isEmpty()
                && !member.startsWith("@")
                && !member.equals(here.name())) {
            return forwarder.commission(
                    request, member, request.uri().toString(), request.document(JsonNode.class));
        }
        return ApiResponse.accepted(
                instances.receive(request.project(), wanted, from(request), target, existing));
    }

    /// Receives a volume on this member.
    ApiResponse receive(Request request, NewVolume wanted) {
        return ApiResponse.accepted(
                volumes.receive(
                        request.project(), request.parameter("pool"), wanted, from(request)));
    }

    private static ReceiveRequest from(Request request) {
        return request.document(Creation.class).source();
    }
}
