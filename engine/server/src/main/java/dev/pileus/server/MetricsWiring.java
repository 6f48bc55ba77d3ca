package dev.pileus.server;

import dev.pileus.api.Flags;
import dev.pileus.domain.certificates.TrustStore;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.domain.metrics.Metric;
import dev.pileus.domain.metrics.MetricsService;
import dev.pileus.domain.metrics.Sample;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import dev.pileus.server.http.routes.MetricsRoutes;
import java.util.List;

/// Creates the service and the route of the metrics.
record MetricsWiring(BaseWiring base, DefinitionWiring definitions, InstanceWiring instances) {
    Routes routes(TrustStore trust, TargetForwarding forwarding) {
        return new MetricsRoutes(
                new MetricsService(
                        this::hosted,
                        instances.containers.metrics(),
                        this::counts,
                        base.sources.time()),
                trust,
                () -> Flags.isOn(base.clusterSettings.value("core.metrics_authentication")),
                forwarding);
    }

    private List<HostedInstance> hosted() {
        return base.global.read(reader -> Instances.on(reader, base.here.id())).stream()
                .filter(StoredInstance::whole)
                .map(instance -> HostedInstance.of(instance, instances.volumes.rootfs(instance)))
                .toList();
    }

    private List<Sample> counts() {
        var warnings =
                definitions.warnings().list().stream()
                        .filter(warning -> !warning.status().equals("resolved"))
                        .count();
        return List.of(
                Sample.of(Metric.OPERATIONS, (double) base.operations.countRunning()),
                Sample.of(Metric.WARNINGS, (double) warnings));
    }
}
