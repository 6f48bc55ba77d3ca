package dev.pileus.server.http;

import dev.pileus.domain.ThisMember;
import dev.pileus.server.http.RouteTable.RouteHandler;
import java.util.function.Function;

/// Sends requests with `?target=` to the member they name.
public final class TargetForwarding {
    private final ThisMember here;
    private final Forwarder forwarder;

    public TargetForwarding(ThisMember here, Forwarder forwarder) {
        this.here = here;
        this.forwarder = forwarder;
    }

    /// Wraps a handler so that requests whose `?target=` names another member are forwarded to it.
    public RouteHandler byTarget(RouteHandler local) {
        return request ->
                isMeantForUs(request.target())
                        ? local.handle(request)
                        : forwarder.forward(request, request.target());
    }

    /// Wraps a handler so that requests whose `{name}` segment names another member are forwarded
    /// to it.
    public RouteHandler byName(RouteHandler local) {
        return by(request -> request.parameter("name"), local);
    }

    /// Wraps a handler so that requests are forwarded to the member that a function chooses.
    public RouteHandler by(Function<Request, String> location, RouteHandler local) {
        return request -> {
            var member = location.apply(request);
            return isMeantForUs(member)
                    ? local.handle(request)
                    : forwarder.forward(request, member);
        };
    }

    private boolean isMeantForUs(String target) {
        // Compares the name even on a standalone server: it is named `none`, which clients may send
        // back as the target.
        return target.isEmpty() || target.equals(here.name());
    }
}
