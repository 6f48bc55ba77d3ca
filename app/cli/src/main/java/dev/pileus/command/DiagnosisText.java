package dev.pileus.command;

import dev.pileus.model.repair.causes.EvidenceTexts;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.causes.OutageFinding;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Prints a diagnosis for a terminal: the summary, then the members with a fault, then the others
/// in one line for each state.
record DiagnosisText(Invocation invocation) {
    static final int LOG_LINES = 10;

    static Phrase progress(ClusterDiagnosis partial) {
        var members = partial.evidence().members();
        return Phrase.of(
                "diagnosis.cli.progress",
                members.stream().filter(MemberReading::listens).count(),
                members.size());
    }

    void print(ClusterDiagnosis diagnosis, List<MemberDiagnosis> shown, String target) {
        invocation.println(diagnosis.summary().sentences());
        if (!diagnosis.evidence().roster().hasLeader()) {
            invocation.println(diagnosis.evidence().roster().origin());
        }
        diagnosis.faulty().stream()
                .filter(shown::contains)
                .forEach(member -> print(Phrase.verbatim(member.name()), member));
        var alike =
                shown.stream()
                        .filter(member -> !member.isFaulty())
                        .collect(
                                Collectors.groupingBy(
                                        member ->
                                                member.findings().stream()
                                                        .map(OutageFinding::code)
                                                        .toList(),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        alike.values()
                .forEach(members ->
                        print(
                                EvidenceTexts.names(members.stream().map(MemberDiagnosis::reading)),
                                members.getFirst()));
        var ways = WayOut.of(diagnosis);
        boolean lost = !diagnosis.missingVoters().isEmpty() && !diagnosis.faulty().isEmpty();
        if (!ways.isEmpty() || lost) {
            invocation.println("");
            invocation.println(Phrase.of("diagnosis.cli.ways", target));
            ways.forEach(
                    way -> invocation.println("  " + text(way.title()) + " " + text(way.hint())));
        }
        if (lost) {
            invocation.println(
                    "  "
                            + text(Phrase.of("repair.do"))
                            + " "
                            + text(Phrase.of("outage.repair.hint")));
        }
    }

    private void print(Phrase names, MemberDiagnosis member) {
        invocation.println("");
        if (member.findings().isEmpty()) {
            invocation.println(text(names) + ": " + text(member.remark().headline()));
        }
        for (var finding : member.findings()) {
            invocation.println(text(names) + ": " + text(finding.headline()));
            finding.evidence().forEach(evidence -> invocation.println("  " + text(evidence)));
            invocation.println("  " + text(Phrase.of("diagnosis.cli.next", finding.next())));
            finding.command().lines().forEach(line -> invocation.println("    " + line));
        }
        if ((member.needsLog() || member.has(OutageCauses.DAEMON_STOPPED))
                && !member.log(LOG_LINES).isEmpty()) {
            invocation.println("  " + text(Phrase.of("diagnosis.cli.log")));
            for (var entry : member.log(LOG_LINES)) {
                invocation.println(
                        "    "
                                + (entry.current()
                                        ? ""
                                        : text(Phrase.of("diagnosis.cli.earlier")) + " ")
                                + entry.at()
                                        .map(at -> invocation.messages().moments().at(at) + " ")
                                        .orElse("")
                                + entry.text());
            }
        }
    }

    private String text(Phrase phrase) {
        return invocation.messages().text(phrase);
    }
}
