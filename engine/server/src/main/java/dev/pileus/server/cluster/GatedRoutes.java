package dev.pileus.server.cluster;

import dev.pileus.api.ApiException;
import dev.pileus.domain.caller.Caller;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.RouteTable.Route;
import dev.pileus.server.http.RouteTable.RouteHandler;
import java.util.Set;

/// Refuses API requests while this member waits for a schema upgrade; see [UpgradeGate]. Only the
/// routes that this class lists are exempt, and those must work on the schema of every earlier
/// release.
public final class GatedRoutes {
    /// The routes that are served even while this member waits for a schema upgrade: those that
    /// database replication needs, and those that an administrator needs to end the wait.
    /// `PeerRoutes` checks each message itself.
    private static final Set<String> ALWAYS =
            Set.of(
                    "GET /internal/database",
                    "GET /internal/peers/{message}",
                    "POST /internal/peers/{message}",
                    "GET /internal/sql",
                    "POST /internal/sql",
                    "PUT /internal/shutdown",
                    "DELETE /internal/cluster/raft-node/{address}",
                    "GET /1.0/cluster/members",
                    "GET /1.0/cluster/members/{name}");

    private final UpgradeGate gate;

    private GatedRoutes(UpgradeGate gate) {
        this.gate = gate;
    }

    /// Returns a copy of the route table whose handlers refuse requests while this member waits for
    /// a schema upgrade.
    public static RouteTable of(RouteTable table, UpgradeGate gate) {
        return table.withHandlers(new GatedRoutes(gate)::guard);
    }

    private RouteHandler guard(Route route) {
        var name = route.method() + " " + route.path();
        if (ALWAYS.contains(name)) {
            return route.handler();
        }
        return request -> {
            if (!gate.isOpen() && !isExempt(name, request)) {
                try {
                    check(name);
                } catch (ApiException refusal) {
                    return refuse(name, request.caller(), refusal);
                }
            }
            return route.handler().handle(request);
        };
    }

    private void check(String route) {
        if (route.equals("GET /internal/ready")) {
            gate.requireNotWaiting();
        } else {
            gate.requireOpen();
        }
    }

    private static ApiResponse refuse(String route, Caller caller, ApiException refusal) {
        if (route.equals("GET /1.0") && caller.isMember() && !caller.forwarded()) {
            // Answers a member's `GET /1.0` with an empty success: members probe it before they
            // open an event stream, and ignore the content.
            return ApiResponse.done();
        }
        // Gives untrusted callers only a generic error, since the real reason names cluster
        // members.
        throw caller.isTrusted()
                ? refusal
                : new ApiException(refusal.status(), UpgradeGate.STARTING);
    }

    private static boolean isExempt(String route, Request request) {
        return switch (route) {
            // Lets other members open this member's event stream even while it waits for a schema
            // upgrade: without that stream, they forward only `GET` requests to it.
            case "GET /1.0/events" -> request.caller().isMember();
            case "DELETE /1.0/cluster/members/{name}" -> RemovalProcedure.isForced(request);
            default -> false;
        };
    }
}
