package dev.pileus.model.figures;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Measures the disk read and write rates of one instance. Only a member's metrics have these
/// counters, and a member builds them for all its instances at once, so they are read rarely.
/// Thread-safe.
public final class DiskTraffic {
    /// The interval between two reads of the metrics; longer than the 8 seconds for which servers
    /// cache them.
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Pattern LINE =
            Pattern.compile(
                    "(?:incus|lxd)_disk_(read|written)_bytes_total\\{(.*)} ([0-9][0-9.e+]{0,30})");

    private final InstanceKey instance;
    private final UnaryOperator<String> metrics;
    private final InstantSource time;
    private final UsageSeries series = new UsageSeries();
    private Instant due = Instant.MIN;

    /// Creates the meter for one instance's disk I/O.
    ///
    /// @param metrics returns the metrics text of a member; may throw [ClientException]
    DiskTraffic(InstanceKey instance, UnaryOperator<String> metrics, InstantSource time) {
        this.instance = instance;
        this.metrics = metrics;
        this.time = time;
    }

    public static DiskTraffic of(InstanceKey instance, ServerApi server, InstantSource time) {
        return new DiskTraffic(
                instance, member -> server.server().metrics(member, instance.project()), time);
    }

    /// Reads the disk I/O counters if the interval has passed and the instance is running; blocks.
    /// A failed request leaves a gap in the samples.
    ///
    /// @return the samples of the last 15 minutes, oldest first
    public synchronized List<UsageSample> poll(ClusterImage image) {
        var running = image.instance(instance).filter(Instance::isUp);
        if (running.isPresent() && !time.instant().isBefore(due)) {
            var member = image.cluster().enabled() ? running.get().location() : "";
            var counters = counters(member);
            var started = running.get().lastUsedAt().getEpochSecond();
            series.add(time.instant(), started, Map.of(), counters);
            due = time.instant().plus(INTERVAL);
        }
        return series.samples();
    }

    private Map<Figure, Double> counters(String member) {
        var totals = new EnumMap<Figure, Double>(Figure.class);
        try {
            metrics.apply(member)
                    .lines()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .filter(line -> isOwn(line.group(2)))
                    .forEach(line ->
                            totals.merge(
                                    line.group(1).equals("read") ? Figure.READ : Figure.WRITTEN,
                                    Double.valueOf(line.group(3)),
                                    Double::sum));
            return totals;
        } catch (ClientException | NumberFormatException unreadable) {
            return Map.of();
        }
    }

    private boolean isOwn(String labels) {
        var all = List.of(labels.split(",", -1));
        return all.contains("name=\"" + instance.name() + "\"")
                && all.contains("project=\"" + instance.project() + "\"");
    }
}
