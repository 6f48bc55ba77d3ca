package dev.pileus.model.repair.report;

import dev.pileus.api.ClusterMember;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.TerminalText;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.text.LogFilter;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Builds the report for a forum post, section by section. Its length does not grow with the
/// cluster, and all that it quotes passes [LogFilter]. The format is for people, and may change.
public final class SupportReport {
    private static final int MOST_ROWS = 20;
    private static final int MOST_MEMBERS = 10;
    private static final int DAEMON_LINES = 15;
    private static final int CONSOLE_LINES = 60;
    private static final int LONGEST_LINE = 500;

    /// Matches a long stack trace, which would push its own message out of the last lines.
    private static final Pattern DEEP_TRACE =
            Pattern.compile("((?:\n\tat .*+){8})(?:\n\tat .*+)++");

    private final Messages messages;
    private final List<String> lines = new ArrayList<>();

    /// Begins a report with the time and the versions of this computer.
    public SupportReport(Messages messages) {
        this.messages = messages;
        var moments = messages.moments();
        lines.add(messages.text("report.heading", moments.full(moments.now()), moments.zone()));
        lines.add(ConsoleLog.versions());
    }

    /// Adds the roles, versions, findings and daemon logs of the members.
    ///
    /// @param wanted selects, by name, the members that are described first
    public SupportReport diagnosis(ClusterDiagnosis diagnosis, Predicate<String> wanted) {
        heading(Phrase.of("report.diagnosis"));
        quote(diagnosis.summary().sentences());
        quote(diagnosis.evidence().roster().origin());
        var members =
                Stream.of(
                                diagnosis.members().stream()
                                        .filter(member -> wanted.test(member.name())),
                                diagnosis.faulty().stream(),
                                diagnosis.members().stream())
                        .flatMap(part -> part)
                        .distinct()
                        .toList();
        heading(Phrase.of("report.members", members.size()));
        var alike = new LinkedHashMap<Phrase, List<String>>();
        members.forEach(member ->
                alike.computeIfAbsent(state(member), _ -> new ArrayList<>()).add(member.name()));
        rows(
                alike.entrySet().stream()
                        .map(group ->
                                Phrase.of(
                                        "report.members.row",
                                        group.getKey(),
                                        Phrase.firstOf(group.getValue(), MOST_MEMBERS, ", ")))
                        .toList());
        var notable = notable(members);
        notable.stream().limit(MOST_MEMBERS).forEach(this::member);
        if (notable.size() > MOST_MEMBERS) {
            heading(Phrase.of("report.members.omitted", notable.size() - MOST_MEMBERS));
        }
        return this;
    }

    /// Says why there is no diagnosis.
    public SupportReport noDiagnosis(Phrase reason) {
        heading(Phrase.of("report.diagnosis"));
        quote(reason);
        return this;
    }

    private static Phrase state(MemberDiagnosis member) {
        var reading = member.reading();
        var role =
                reading.listed()
                        .filter(ClusterMember::isLeader)
                        .map(_ -> "leader")
                        .orElse(reading.member().role());
        return new Phrase.Joined(
                " · ",
                List.of(
                        role.isEmpty() ? Phrase.of("report.members.noRole") : Phrase.verbatim(role),
                        reading.version()
                                .map(Phrase::verbatim)
                                .orElse(Phrase.of("report.members.noVersion")),
                        member.remark().headline()));
    }

    /// Returns the members with findings or a log. The causes take turns, so that a common one
    /// cannot crowd out a rare one.
    private static List<MemberDiagnosis> notable(List<MemberDiagnosis> members) {
        var counts = new HashMap<Phrase, Integer>();
        var turns = new TreeMap<Integer, List<MemberDiagnosis>>();
        for (var member : members) {
            if (!member.isFine() || !member.log(1).isEmpty()) {
                int turn = counts.merge(member.remark().headline(), 1, Integer::sum);
                turns.computeIfAbsent(turn, _ -> new ArrayList<>()).add(member);
            }
        }
        return turns.values().stream().flatMap(List::stream).toList();
    }

    private void member(MemberDiagnosis member) {
        heading(
                Phrase.verbatim(
                        member.name()
                                + member.reading()
                                        .address()
                                        .map(address -> " (" + address + ")")
                                        .orElse("")));
        for (var finding : member.findings()) {
            lines.add(messages.text(finding.headline()) + " [" + finding.code() + "]");
            finding.evidence().forEach(this::quote);
        }
        var entries = member.log(DAEMON_LINES);
        if (!entries.isEmpty()) {
            lines.add(messages.text("report.daemonLog"));
        }
        for (var entry : entries) {
            var time = entry.at().map(at -> at.truncatedTo(ChronoUnit.SECONDS) + " ").orElse("");
            indent((entry.current() ? "" : "? ") + time + entry.text());
        }
    }

    public SupportReport health(HealthReport health) {
        heading(Phrase.of("report.health", health.checkedAt()));
        quote(health.headline());
        quote(health.tally());
        rows(
                health.groups().stream()
                        .map(group ->
                                Phrase.of(
                                        "report.health.row",
                                        group.first().severity().title(),
                                        group.headline(),
                                        group.evidence()))
                        .toList());
        return this;
    }

    /// Adds the end of a [ConsoleLog], or why it cannot be read. Blocks.
    public SupportReport consoleLog(Path file) {
        heading(Phrase.of("report.log.title"));
        try {
            var masked =
                    DEEP_TRACE
                            .matcher(LogFilter.text(ConsoleLog.tail(file)))
                            .replaceAll("$1\n\t…")
                            .lines()
                            .toList();
            masked.stream().skip(Math.max(0, masked.size() - CONSOLE_LINES)).forEach(this::indent);
        } catch (IOException unreadable) {
            quote(
                    Phrase.of(
                            "exports.file.unreadable",
                            file.toString(),
                            ArchiveTransfer.reason(unreadable)));
        }
        return this;
    }

    public String text() {
        return String.join("\n", lines) + "\n";
    }

    /// Writes a report's text to a file that only the user can read, as a whole or not at all.
    ///
    /// @throws StepPlan.FailedException if the file cannot be written
    public static void save(String text, Path file) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw unsaved(file, Phrase.of("report.unsaved.special"));
        }
        try {
            DurableFiles.write(file, text, "rw-------");
        } catch (IOException failed) {
            throw unsaved(file, ArchiveTransfer.reason(failed));
        }
    }

    private static StepPlan.FailedException unsaved(Path file, Phrase reason) {
        return new StepPlan.FailedException(Phrase.of("report.unsaved", file.toString(), reason));
    }

    private void heading(Phrase title) {
        lines.add("");
        lines.add("== " + TerminalText.line(messages.text(title)));
    }

    private void rows(List<Phrase> rows) {
        rows.stream().limit(MOST_ROWS).forEach(this::quote);
        if (rows.size() > MOST_ROWS) {
            quote(Phrase.more(rows.size() - MOST_ROWS));
        }
    }

    private void quote(Phrase text) {
        indent(LogFilter.text(messages.text(text)).replace('\n', ' '));
    }

    /// Adds a line. A long one loses its middle, since a chain of errors ends with the cause.
    private void indent(String line) {
        var shown =
                line.length() <= LONGEST_LINE
                        ? line
                        : line.substring(0, LONGEST_LINE / 2)
                                + "…"
                                + line.substring(line.length() - LONGEST_LINE / 2);
        lines.add("  " + TerminalText.block(shown));
    }
}
