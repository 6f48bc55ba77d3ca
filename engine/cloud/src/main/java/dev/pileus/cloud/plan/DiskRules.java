package dev.pileus.cloud.plan;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Validates the disks and loop files that are chosen on one server.
final class DiskRules {
    /// The minimum size of a loop file, in bytes. BlueStore's own records take about one GiB.
    private static final long SMALLEST_LOOP_FILE = 2L << 30;

    private DiskRules() {}

    /// Returns the reported disk that matches a choice. A disk that the set-up has claimed is
    /// matched by identity, since a reboot may have changed its path.
    static Optional<HostReport.Disk> find(HostReport report, DiskChoice choice) {
        return report.disks().stream()
                .filter(disk -> disk.state() == HostReport.Disk.State.CLAIMED)
                .filter(disk -> disk.identity().equals(choice.identity()))
                .min(Comparator.comparing(disk -> !disk.path().equals(choice.path())))
                .or(() -> report.disk(choice.path()));
    }

    /// Returns why a member's chosen disks and loop files cannot be used, according to the server's
    /// report.
    static List<Notice> obstacles(CloudSpec spec, CloudSpec.Member member, HostReport report) {
        var found = new ArrayList<Notice>();
        var seen = new HashSet<String>();
        boolean resumes =
                report.unfinished().filter(earlier -> earlier.id().equals(spec.id())).isPresent();
        for (var choice : member.disks()) {
            var disk = find(report, choice);
            if (disk.isEmpty()) {
                found.add(Notice.error("plan.disk.missing", choice.path()));
            } else if (!seen.add(disk.get().path())) {
                found.add(Notice.error("plan.disk.twice", choice.path()));
            } else {
                obstacle(choice, disk.get(), resumes).ifPresent(found::add);
            }
        }
        var files =
                Stream.concat(member.local().stream(), member.osds().stream())
                        .filter(DiskChoice::isLoopFile)
                        .toList();
        if (files.stream().anyMatch(file -> file.size() < SMALLEST_LOOP_FILE)) {
            found.add(Notice.error("plan.disk.fileSmall", SMALLEST_LOOP_FILE >> 30));
        }
        if (!resumes && files.stream().mapToLong(DiskChoice::size).sum() > report.freeSpace()) {
            found.add(Notice.error("plan.disk.fileLarge", report.freeSpace() >> 30));
        }
        if (resumes) {
            report.unfinished()
                    .flatMap(earlier -> earlier.member(member.name()))
                    .ifPresent(earlier -> found.addAll(reassigned(earlier, member, report)));
        }
        return found;
    }

    private static Optional<Notice> obstacle(
            DiskChoice choice, HostReport.Disk disk, boolean resumes) {
        if (disk.state() == HostReport.Disk.State.UNUSABLE) {
            return disk.reason()
                    .map(why ->
                            new Notice(Notice.Level.ERROR, why.key(), why.arguments(), disk.path()))
                    .or(() -> Optional.of(Notice.error("plan.disk.changed", disk.path())));
        }
        if (!disk.identity().equals(choice.identity())
                || (disk.state() == HostReport.Disk.State.CLAIMED && !resumes)) {
            return Optional.of(Notice.error("plan.disk.changed", disk.path()));
        }
        return disk.state() == HostReport.Disk.State.HOLDS_DATA && !choice.wipe()
                ? Optional.of(Notice.error("plan.disk.holdsData", disk.path()))
                : Optional.empty();
    }

    /// Returns an error for each claimed disk whose role (local pool or OSD) differs from the
    /// earlier run's, since it may hold a pool or an OSD already.
    private static List<Notice> reassigned(
            CloudSpec.Member earlier, CloudSpec.Member now, HostReport report) {
        var wasLocal = earlier.local().flatMap(choice -> find(report, choice));
        var wereOsds =
                earlier.osds().stream().flatMap(choice -> find(report, choice).stream()).toList();
        var isLocal = now.local().flatMap(choice -> find(report, choice));
        var areOsds = now.osds().stream().flatMap(choice -> find(report, choice).stream()).toList();
        return report.disks().stream()
                .filter(disk -> disk.state() == HostReport.Disk.State.CLAIMED)
                .filter(disk ->
                        wasLocal.equals(Optional.of(disk)) != isLocal.equals(Optional.of(disk))
                                || wereOsds.contains(disk) != areOsds.contains(disk))
                .map(disk -> Notice.error("plan.disk.reassigned", disk.path()))
                .toList();
    }
}
