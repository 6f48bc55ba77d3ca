package dev.pileus.server.http.routes;

import dev.pileus.api.Flags;
import dev.pileus.api.NewInstance;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.copies.ReceiveRequest;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.creation.CreationService;
import dev.pileus.domain.instances.creation.CreationService.PlacedInstance;
import dev.pileus.domain.instances.creation.InstanceDelivery;
import dev.pileus.domain.instances.lifecycle.InstanceRefresh;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// `POST /1.0/instances`: the member that receives the request places the instance, and the chosen
/// member creates it.
public final class InstanceCreationRoutes implements Routes {
    private static final String BUILD = "/internal/instances/{name}/build";

    private static final String REFRESH = "/internal/instances/{name}/refresh";

    private static final String DESTINATION = "destination";

    private static final String INCONSISTENT = "allow-inconsistent";
    private static final int REFUSED = 400;

    private final CreationService creation;
    private final InstanceRefresh refresh;
    private final InstancesService instances;
    private final InstanceDelivery delivery;
    private final Forwarder forwarder;
    private final BackupUploads backups;
    private final CopyRequests copies;

    public InstanceCreationRoutes(
            CreationService creation,
            InstanceRefresh refresh,
            InstancesService instances,
            InstanceDelivery delivery,
            Forwarder forwarder,
            BackupUploads backups,
            CopyRequests copies) {
        this.creation = creation;
        this.refresh = refresh;
        this.instances = instances;
        this.delivery = delivery;
        this.forwarder = forwarder;
        this.backups = backups;
        this.copies = copies;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.post(InstanceRoutes.INSTANCES, Access.PROJECT, this::create)
                .post(BUILD, Access.MEMBER, this::build)
                .post(REFRESH, Access.MEMBER, this::refresh);
    }

    /// The part of a creation request that [NewInstance] lacks.
    private record Creation(@Nullable Source source) {

        private record Source(boolean allowInconsistent) {}
    }

    private static boolean allowsInconsistent(Request request) {
        var source = request.document(Creation.class).source();
        return source != null && source.allowInconsistent();
    }

    private ApiResponse create(Request request) {
        if (BackupUploads.isUpload(request)) {
            return backups.instance(request);
        }
        var wanted = request.document(NewInstance.class);
        var origin = wanted.source().project();
        if (!origin.isEmpty() && !wanted.source().isElsewhere()) {
            Caller.requireUse(origin);
        }
        if (wanted.source().isElsewhere()) {
            return ApiResponse.accepted(
                    creation.fetchAndBuild(request.project(), wanted, request.target(), delivery));
        }
        var existing = refresh.refreshed(request.project(), wanted, request.target());
        if (wanted.source().type().equals(ReceiveRequest.TYPE)) {
            return copies.receive(request, wanted, existing);
        }
        if (existing.isPresent()) {
            return refresh(request, existing.get(), wanted);
        }
        var inconsistent = allowsInconsistent(request);
        var placed =
                creation.place(request.project(), wanted, request.target())
                        .allowingInconsistent(inconsistent);
        if (instances.isHere(placed.instance())) {
            return ApiResponse.accepted(creation.build(placed, wanted, delivery));
        }
        return commission(request, placed, wanted);
    }

    private ApiResponse refresh(Request request, StoredInstance instance, NewInstance wanted) {
        if (instances.isHere(instance)) {
            return ApiResponse.accepted(
                    refresh.refreshing(instance, wanted.source(), allowsInconsistent(request)));
        }
        var path =
                "%s?project=%s&%s=%s"
                        .formatted(
                                REFRESH.replace("{name}", instance.name()),
                                encoded(instance.project()),
                                INCONSISTENT,
                                allowsInconsistent(request));
        return forwarder.commission(request, instance.location(), path, wanted);
    }

    private ApiResponse refresh(Request request) {
        var instance = instances.find(request.project(), request.parameter("name"));
        return ApiResponse.accepted(
                refresh.refreshing(
                        instance,
                        request.document(NewInstance.class).source(),
                        Flags.isOn(request.query(INCONSISTENT))));
    }

    /// Asks the chosen member to create the instance, and deletes the database record if that
    /// fails.
    private ApiResponse commission(Request request, PlacedInstance placed, NewInstance wanted) {
        var instance = placed.instance();
        try {
            var answer = forwarder.commission(request, instance.location(), path(placed), wanted);
            if (answer instanceof ApiResponse.Stream stream && stream.status() >= REFUSED) {
                creation.abandon(instance);
            }
            return answer;
        } catch (RuntimeException e) {
            creation.abandon(instance);
            throw e;
        }
    }

    private static String path(PlacedInstance placed) {
        return "%s?project=%s&%s=%s&%s=%s"
                .formatted(
                        BUILD.replace("{name}", placed.instance().name()),
                        encoded(placed.instance().project()),
                        DESTINATION,
                        encoded(placed.destination()),
                        INCONSISTENT,
                        placed.allowInconsistent());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private ApiResponse build(Request request) {
        var instance = instances.find(request.project(), request.parameter("name"));
        var placed =
                new PlacedInstance(
                        instance,
                        request.query(DESTINATION),
                        Flags.isOn(request.query(INCONSISTENT)));
        return ApiResponse.accepted(
                creation.build(placed, request.document(NewInstance.class), delivery));
    }
}
