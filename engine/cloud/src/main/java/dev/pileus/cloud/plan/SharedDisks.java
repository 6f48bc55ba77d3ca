package dev.pileus.cloud.plan;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.Notice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Recognizes by its WWN a disk that appears on several servers or under several names, as on a
/// SAN. No server can detect that another is about to format it. Immutable.
final class SharedDisks {
    /// Matches the identifiers that are meant to be unique. The kernel builds others from the model
    /// and serial number, which cloned virtual machines have in common.
    private static final Pattern UNIQUE =
            Pattern.compile("(naa|eui|uuid)\\.(?![0-]+$)[\\p{XDigit}-]+");

    private final Map<String, List<View>> views;

    /// A disk as one server reports it.
    private record View(String server, Disk disk) {
        String name() {
            return server + ":" + disk.path();
        }
    }

    SharedDisks(List<HostReport> reports) {
        views =
                reports.stream()
                        .flatMap(report ->
                                report.disks().stream().map(disk -> new View(report.name(), disk)))
                        .filter(view -> !key(view.disk()).isEmpty())
                        .collect(Collectors.groupingBy(view -> key(view.disk())));
    }

    /// Returns a warning with the other names of a disk that could be chosen; empty if it has none.
    Optional<Notice> warning(String server, Disk disk) {
        var others = others(server, disk).map(View::name).toList();
        return others.isEmpty() || disk.state() == Disk.State.UNUSABLE
                ? Optional.empty()
                : Optional.of(
                        Notice.warning("plan.disk.shared", disk.path(), NameList.some(others)));
    }

    /// Returns an error if a chosen disk is also chosen, or is in use, under another name.
    Optional<Notice> obstacle(CloudSpec spec, String server, Disk disk) {
        var chosen =
                others(server, disk)
                        .filter(other ->
                                spec.member(other.server()).stream()
                                        .flatMap(member -> member.disks().stream())
                                        .anyMatch(choice -> choice.isOf(other.disk())))
                        .findFirst();
        if (chosen.isPresent()) {
            return chosen.map(
                    other -> Notice.error("plan.disk.sharedTwice", disk.path(), other.name()));
        }
        if (disk.state() == Disk.State.CLAIMED) {
            return Optional.empty();
        }
        return others(server, disk)
                .filter(other ->
                        other.disk().state() == Disk.State.UNUSABLE
                                || other.disk().state() == Disk.State.CLAIMED)
                .findFirst()
                .map(other -> Notice.error("plan.disk.sharedInUse", disk.path(), other.name()));
    }

    private Stream<View> others(String server, Disk disk) {
        return views.getOrDefault(key(disk), List.of()).stream()
                .filter(view ->
                        !view.server().equals(server) || !view.disk().path().equals(disk.path()));
    }

    /// Returns what identifies a disk on all servers; empty if nothing does. Some USB enclosures
    /// and NVMe models have one WWN for all units.
    private static String key(Disk disk) {
        var fields = disk.attributes();
        var wwn = fields.getOrDefault("wwn", "");
        if (!UNIQUE.matcher(wwn).matches() || !fields.getOrDefault("usb_address", "").isEmpty()) {
            return "";
        }
        return disk.type().equals("nvme") ? wwn + " " + fields.getOrDefault("serial", "") : wwn;
    }
}
