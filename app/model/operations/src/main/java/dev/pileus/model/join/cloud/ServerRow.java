package dev.pileus.model.join.cloud;

import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.SurveyedServer;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;

/// A row of the table of servers that were found for a cluster build.
///
/// @param checks the result of the server's checks in a word or two
/// @param reasons the problems and warnings in full
public record ServerRow(
        String name,
        String address,
        Phrase hardware,
        Phrase freeDisks,
        Remark checks,
        List<Remark> reasons,
        boolean selectable,
        boolean chosen) {
    private static final Phrase BLANK = Phrase.verbatim("");

    public ServerRow {
        reasons = List.copyOf(reasons);
    }

    /// Returns the row of a server that has not been inspected.
    static ServerRow of(Lookup.Candidate server) {
        var checks =
                server.problem().isPresent()
                        ? Remark.danger("cloud.check.refused")
                        : new Remark(
                                Tone.ACCENT,
                                Phrase.of(
                                        server.host().isPresent()
                                                ? "cloud.check.running"
                                                : "cloud.check.connecting"));
        return new ServerRow(
                server.name(),
                server.address(),
                BLANK,
                BLANK,
                checks,
                server.problem().map(NoticeTexts::remark).stream().toList(),
                false,
                false);
    }

    static ServerRow of(SurveyedServer server, boolean chosen) {
        var disks = server.report().map(HostReport::disks).orElse(List.of());
        var free =
                disks.stream()
                        .filter(disk ->
                                disk.state() == Disk.State.FREE
                                        || disk.state() == Disk.State.CLAIMED)
                        .toList();
        return new ServerRow(
                server.name(),
                server.address(),
                server.report()
                        .map(report ->
                                Phrase.of(
                                        "cloud.find.hardware",
                                        report.cpus(),
                                        new Phrase.Bytes(report.memory())))
                        .orElse(BLANK),
                server.report().isPresent() ? DiskTexts.counted(free) : BLANK,
                verdict(server.checks(), disks),
                server.checks().stream()
                        .filter(check -> check.level() != Notice.Level.INFO)
                        .map(NoticeTexts::remark)
                        .toList(),
                chosen || server.report().isPresent(),
                chosen);
    }

    private static Remark verdict(List<Notice> checks, List<Disk> disks) {
        long errors = checks.stream().filter(Notice::isError).count();
        long warnings = checks.stream().filter(one -> one.level() == Notice.Level.WARNING).count();
        long used = disks.stream().filter(disk -> disk.state() == Disk.State.HOLDS_DATA).count();
        if (errors > 0) {
            return Remark.danger("cloud.check.errors", errors);
        }
        if (warnings > 0) {
            return Remark.caution("cloud.check.warnings", warnings);
        }
        return used > 0
                ? Remark.caution("cloud.check.used", used)
                : new Remark(Tone.OK, Phrase.of("cloud.check.ready"));
    }
}
