package dev.pileus.domain.metrics;

import dev.pileus.api.ApiException;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.instances.power.HostedInstance;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Collects the metrics of this member and its running instances. Thread-safe.
public final class MetricsService {
    /// How long a measurement is reused, which bounds the work that callers can cause.
    private static final Duration REUSE = Duration.ofSeconds(8);

    private static final String PROJECT = "project";

    private final Supplier<List<HostedInstance>> instances;
    private final InstanceMetrics containers;
    private final Supplier<List<Sample>> counts;
    private final InstantSource time;
    private final Instant started;
    private Measurement last = new Measurement(Instant.MIN, Set.of(), List.of());

    /// Creates the service that collects this member's metrics.
    ///
    /// @param instances supplies the instances of this member
    /// @param counts supplies the samples that belong to no instance
    public MetricsService(
            Supplier<List<HostedInstance>> instances,
            InstanceMetrics containers,
            Supplier<List<Sample>> counts,
            InstantSource time) {
        this.instances = instances;
        this.containers = containers;
        this.counts = counts;
        this.time = time;
        started = time.instant();
    }

    /// Returns the metrics that the caller may see. A restricted caller gets only those of the
    /// instances in its projects.
    ///
    /// @param project the only project whose instances are wanted; empty for all
    /// @throws ApiException 403 if the caller is untrusted or may not use that project
    public MetricsReport report(Caller caller, String project) {
        if (!(project.isEmpty() ? caller.isTrusted() : caller.mayUse(project))) {
            throw new ApiException(403, "not authorized");
        }
        return new MetricsReport(
                samples(),
                sample -> {
                    var own = sample.labels().getOrDefault(PROJECT, "");
                    return own.isEmpty()
                            ? caller.isUnrestricted()
                            : caller.mayUse(own) && (project.isEmpty() || own.equals(project));
                });
    }

    private synchronized List<Sample> samples() {
        var now = time.instant();
        var running = containers.running();
        if (!running.equals(last.running())
                || Duration.between(last.at(), now).abs().compareTo(REUSE) >= 0) {
            last = new Measurement(now, running, measure(running, now));
        }
        return last.samples();
    }

    private List<Sample> measure(Set<String> running, Instant now) {
        var samples = new ArrayList<>(counts.get());
        samples.add(Sample.of(Metric.UPTIME, (double) Duration.between(started, now).toSeconds()));
        for (var instance : instances.get()) {
            if (running.contains(instance.handle())) {
                var labels =
                        Map.of(
                                "name",
                                instance.name(),
                                PROJECT,
                                instance.project(),
                                "type",
                                "container");
                containers
                        .measure(instance.handle(), instance.rootfs())
                        .forEach(sample -> samples.add(sample.with(labels)));
                samples.add(new Sample(Metric.TIME, labels, (double) now.getEpochSecond()));
            }
        }
        samples.sort(Comparator.comparing(Sample::metric));
        return List.copyOf(samples);
    }

    private record Measurement(Instant at, Set<String> running, List<Sample> samples) {}
}
