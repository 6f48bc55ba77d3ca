package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.domain.certificates.TrustStore;
import dev.pileus.domain.metrics.MetricsService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import java.io.BufferedWriter;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Serves `/1.0/metrics`, the only route to which a metrics certificate gives access.
public final class MetricsRoutes implements Routes {
    private final MetricsService metrics;
    private final TrustStore trust;
    private final BooleanSupplier needsAuthentication;
    private final TargetForwarding forwarding;

    /// Creates the metrics route.
    ///
    /// @param needsAuthentication supplies `core.metrics_authentication`
    public MetricsRoutes(
            MetricsService metrics,
            TrustStore trust,
            BooleanSupplier needsAuthentication,
            TargetForwarding forwarding) {
        this.metrics = metrics;
        this.trust = trust;
        this.needsAuthentication = needsAuthentication;
        this.forwarding = forwarding;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get("/1.0/metrics", Access.PUBLIC, this::admit);
    }

    private ApiResponse admit(Request request) {
        var granted = grant(request);
        if (granted instanceof Trust.None) {
            throw new ApiException(403, "not authorized");
        }
        if (!request.header("Upgrade").isEmpty()) {
            // Refuses a protocol upgrade: the trust granted for metrics holds for this request
            // alone, so it must not open a tunnel.
            throw new ApiException(400, "Metrics are not served over an upgraded connection");
        }
        var caller = request.caller();
        var reader =
                new Caller(
                        caller.username(),
                        caller.protocol(),
                        caller.address(),
                        granted,
                        caller.forwarded());
        return forwarding.byTarget(this::show).handle(request.from(reader));
    }

    private Trust grant(Request request) {
        if (!needsAuthentication.getAsBoolean()) {
            return new Trust.Full();
        }
        var caller = request.caller();
        return caller.isTrusted()
                ? caller.trust()
                : request.certificate().map(trust::metricsTrust).orElse(caller.trust());
    }

    private ApiResponse show(Request request) {
        var report = metrics.report(request.caller(), request.query("project"));
        var face = ProductIdentity.towards(request.header("User-Agent"));
        return new ApiResponse.Stream(
                200,
                Map.of("Content-Type", "text/plain; version=0.0.4; charset=utf-8"),
                output -> {
                    var writer =
                            new BufferedWriter(
                                    new OutputStreamWriter(output, StandardCharsets.UTF_8));
                    report.writeTo(writer, face == ProductIdentity.LXD ? "lxd" : "incus");
                    writer.flush();
                });
    }
}
