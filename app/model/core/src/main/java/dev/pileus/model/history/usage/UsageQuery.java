package dev.pileus.model.history.usage;

import dev.pileus.api.Json;
import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.server.InnerDevices;
import java.util.ArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the PromQL for usage. Each query is confined to the targets that are members of the
/// cluster, since another cluster may have instances of the same names.
final class UsageQuery {
    /// The label that tells the series of an answer apart; its value names a [Figure].
    static final String FIGURE = "figure";

    /// The shortest time over which a rate is taken. It must hold two scrapes, which are a minute
    /// apart by default.
    private static final long SHORTEST_RATE_SECONDS = 120;

    /// Leaves out the interfaces inside an instance, which would count its traffic again.
    private static final String OUTWARD = ",device!~" + quoted(InnerDevices.INTERFACES);

    private UsageQuery() {}

    /// Returns the query whose answer has one series for each job that scrapes the cluster.
    static String jobs(ClusterImage image) {
        return "count by (job) ({__name__=~\"(incus|lxd)_(uptime_seconds|procs_total)\",%s})"
                .formatted(targets(image, _ -> true));
    }

    /// Returns the query for all figures of an instance, or of the instances on a member.
    static String usage(ClusterImage image, String job, Subject subject, UsageRange range) {
        boolean member = subject instanceof Entity.Member;
        var labels =
                "job=%s,%s"
                        .formatted(
                                quoted(job),
                                targets(
                                        image,
                                        one -> !member || one.name().equals(subject.name())));
        if (!member) {
            labels += ",project=" + quoted(subject.project()) + ",name=" + quoted(subject.name());
        }
        var window = "[" + Math.max(SHORTEST_RATE_SECONDS, range.step.toSeconds()) + "s]";
        var busy = labels + ",mode!~\"idle|iowait|steal\"";
        var containers = labels + ",type!=\"virtual-machine\"";
        var machines = labels + ",type=\"virtual-machine\",device!~" + quoted(InnerDevices.DISKS);
        return Stream.of(
                        rate(Figure.CPU, "cpu_seconds", window, busy),
                        memory(labels, member, range),
                        rate(Figure.READ, "disk_read_bytes", window, containers, machines),
                        rate(Figure.WRITTEN, "disk_written_bytes", window, containers, machines),
                        rate(Figure.RECEIVED, "network_receive_bytes", window, labels + OUTWARD),
                        rate(Figure.SENT, "network_transmit_bytes", window, labels + OUTWARD))
                .collect(Collectors.joining(" or "));
    }

    /// Takes the rates before their sum: a restart resets a counter, and a move starts a new one.
    private static String rate(Figure figure, String counter, String window, String... selections) {
        return named(
                figure,
                Stream.of(selections)
                        .map(labels ->
                                "rate(incus_%1$s_total{%2$s}%3$s) or rate(lxd_%1$s_total{%2$s}%3$s)"
                                        .formatted(counter, labels, window))
                        .collect(Collectors.joining(" or ", "sum(", ")")));
    }

    /// Averages the memory without the page cache, but with shared memory, which the kernel counts
    /// as cached. For an instance it takes the larger value while two members report it, as they do
    /// for some seconds after a move.
    private static String memory(String labels, boolean member, UsageRange range) {
        var used =
                Stream.of("incus", "lxd")
                        .map(prefix ->
                                ("(%1$s_memory_MemTotal_bytes{%2$s} - %1$s_memory_MemFree_bytes{%2$s}"
                                                + " - (%1$s_memory_Cached_bytes{%2$s} - %1$s_memory_Shmem_bytes{%2$s}"
                                                + " or %1$s_memory_Cached_bytes{%2$s}))")
                                        .formatted(prefix, labels))
                        .collect(Collectors.joining(" or "));
        long step = range.step.toSeconds();
        return named(
                Figure.MEMORY,
                "avg_over_time(%s(%s)[%ds:%ds])"
                        .formatted(member ? "sum" : "max", used, step, step / 5));
    }

    private static String named(Figure figure, String expression) {
        return "label_replace(%s,\"%s\",\"%s\",\"\",\"\")".formatted(expression, FIGURE, figure);
    }

    /// Matches the targets of members by address or host name. Any port will do, as metrics may
    /// have their own, unless members share a host.
    private static String targets(ClusterImage image, Predicate<MemberImage> wanted) {
        var sharing =
                image.members().stream()
                        .flatMap(member -> ScrapeConfig.addresses(image, member).stream())
                        .collect(Collectors.groupingBy(HostAddress::host, Collectors.counting()));
        var patterns = new ArrayList<String>();
        for (var member : image.members().stream().filter(wanted).toList()) {
            patterns.add(Pattern.quote(member.name()) + "(\\.[a-zA-Z].*)?:\\d+");
            for (var address : ScrapeConfig.addresses(image, member)) {
                var text = address.toString();
                patterns.add(
                        sharing.getOrDefault(address.host(), 0L) > 1
                                ? Pattern.quote(text)
                                : Pattern.quote(text.replaceFirst("\\d+$", "")) + "\\d+");
            }
        }
        return "instance=~" + quoted(String.join("|", patterns));
    }

    /// Quotes a text for PromQL or YAML, both of which read the strings of JSON.
    static String quoted(String text) {
        return Json.mapper().writeValueAsString(text);
    }
}
