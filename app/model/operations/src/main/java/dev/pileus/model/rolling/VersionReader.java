package dev.pileus.model.rolling;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.rolling.state.VersionBoard.Standing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Asks each member for its server version, and collects the answers in a [VersionBoard].
final class VersionReader {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private VersionReader() {}

    /// Asks all members for their version, including those cached as offline, since the cached
    /// status may be stale.
    static VersionBoard read(ClusterAccess cluster, ClusterImage image) {
        var urls = new LinkedHashMap<String, String>();
        image.members().forEach(one -> urls.put(one.name(), one.member().url()));
        return read(cluster, urls);
    }

    static VersionBoard read(ClusterAccess cluster, List<MemberRun> members) {
        var urls = new LinkedHashMap<String, String>();
        members.forEach(one -> urls.put(one.name(), one.url()));
        return read(cluster, urls);
    }

    private static VersionBoard read(ClusterAccess cluster, Map<String, String> urls) {
        var probes =
                RunContext.forEach(
                        urls.keySet(), name -> cluster.probe(name, urls.getOrDefault(name, "")));
        var newest =
                probes.values().stream()
                        .map(probe -> numbers(probe.version()))
                        .max(Arrays::compare)
                        .orElse(new int[0]);
        var waiting =
                probes.values().stream().anyMatch(probe -> probe.standing() == Standing.WAITING);
        var rows = new ArrayList<VersionBoard.Row>();
        probes.forEach((name, probe) -> {
            boolean behind =
                    probe.serves()
                            && (waiting || Arrays.compare(numbers(probe.version()), newest) < 0);
            rows.add(
                    new VersionBoard.Row(
                            name, probe.version(), behind ? Standing.BEHIND : probe.standing()));
        });
        return new VersionBoard(rows);
    }

    /// Returns the numeric parts of a version, without the build suffix after `+`, which has no
    /// order.
    private static int[] numbers(String version) {
        return NUMBER.matcher(version.replaceFirst("\\+.*", ""))
                .results()
                .mapToInt(found -> Integer.parseInt(found.group()))
                .toArray();
    }
}
