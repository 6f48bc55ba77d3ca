package dev.pileus.model.cluster.figures;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.server.InnerDevices;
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
                    "(?:incus|lxd)_(?:disk|network)_(read|written|receive|transmit)_bytes_total"
                            + "\\{(.*)} ([0-9][0-9.e+]{0,30})");

    private final Subject subject;
    private final UnaryOperator<String> metrics;
    private final InstantSource time;
    private final UsageSeries series = new UsageSeries();
    private Instant due = Instant.MIN;

    /// Creates the meter for an instance or a member.
    ///
    /// @param metrics returns the metrics text of a member; may throw [ClientException]
    DiskTraffic(Subject subject, UnaryOperator<String> metrics, InstantSource time) {
        this.subject = subject;
        this.metrics = metrics;
        this.time = time;
    }

    /// Creates the meter for an instance, or for all instances on a member, of which it also
    /// measures the network traffic.
    public static DiskTraffic of(Subject subject, ServerApi server, InstantSource time) {
        var project = subject instanceof Entity.Member ? "" : subject.project();
        return new DiskTraffic(subject, member -> server.server().metrics(member, project), time);
    }

    /// Reads the counters if the interval has passed and an instance is running; blocks. A failed
    /// request leaves a gap in the samples, and so does the start or stop of an instance.
    ///
    /// @return the samples of the last 15 minutes, oldest first
    public synchronized List<UsageSample> poll(ClusterImage image) {
        if (time.instant().isBefore(due)) {
            return series.samples();
        }
        var instances =
                subject instanceof Entity.Member(var name)
                        ? image.instancesOn(name)
                        : image.instancesOf(subject);
        var running = instances.stream().filter(Instance::isUp).toList();
        if (!running.isEmpty()) {
            var counters = counters(image.cluster().enabled() ? running.getFirst().location() : "");
            long run = running.stream().mapToLong(one -> one.lastUsedAt().getEpochSecond()).sum();
            series.add(time.instant(), run, Map.of(), counters);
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
                    .filter(line -> counts(figure(line), List.of(line.group(2).split(",", -1))))
                    .forEach(line ->
                            totals.merge(figure(line), Double.valueOf(line.group(3)), Double::sum));
            return totals;
        } catch (ClientException | NumberFormatException unreadable) {
            return Map.of();
        }
    }

    private static Figure figure(Matcher line) {
        return switch (line.group(1)) {
            case "read" -> Figure.READ;
            case "written" -> Figure.WRITTEN;
            case "receive" -> Figure.RECEIVED;
            default -> Figure.SENT;
        };
    }

    private static boolean hasDevice(List<String> labels, String pattern) {
        return labels.stream().anyMatch(label -> label.matches("device=\"(" + pattern + ")\""));
    }

    private boolean counts(Figure figure, List<String> labels) {
        if (labels.contains("type=\"virtual-machine\"") && hasDevice(labels, InnerDevices.DISKS)) {
            return false;
        }
        if (subject instanceof Entity.Member) {
            return !hasDevice(labels, InnerDevices.INTERFACES);
        }
        return (figure == Figure.READ || figure == Figure.WRITTEN)
                && labels.contains("name=\"" + subject.name() + "\"")
                && labels.contains("project=\"" + subject.project() + "\"");
    }
}
