package dev.pileus.command;

import dev.pileus.api.Json;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/// Formats a diagnosis as one line of JSON. Scripts rely on this shape: a change needs a new
/// version.
record DiagnosisJson(Messages messages) {
    private static final int VERSION = 1;

    String of(ClusterDiagnosis diagnosis, List<MemberDiagnosis> shown, int status) {
        var roster = diagnosis.evidence().roster();
        var document =
                document(status)
                        .put("checked_at", seconds(diagnosis.evidence().at()))
                        .put("summary", messages.text(diagnosis.summary().sentences()))
                        .put("members_from", word(roster.source()))
                        .put("members_at", seconds(roster.at()));
        var members = document.putArray("members");
        shown.forEach(member -> add(member, members.addObject()));
        var ways = document.putArray("ways_out");
        for (var way : WayOut.of(diagnosis)) {
            way.members()
                    .forEach(
                            ways.addObject()
                                            .put("kind", word(way.kind()))
                                            .put("recommended", way.recommended())
                                            .putArray("members")
                                    ::add);
        }
        return document.toString();
    }

    String ofFailure(Phrase error) {
        return document(CheckResult.UNKNOWN).put("error", messages.text(error)).toString();
    }

    private void add(MemberDiagnosis member, ObjectNode entry) {
        var reading = member.reading();
        entry.put("name", member.name())
                .put("url", reading.member().url())
                .put("role", reading.member().role())
                .put("up", reading.isUp())
                .put("host_read", reading.state().isPresent());
        var causes = entry.putArray("causes");
        for (var finding : member.findings()) {
            var cause =
                    causes.addObject()
                            .put("code", finding.code())
                            .put("message", messages.text(finding.headline()))
                            .put("next", messages.text(finding.next()))
                            .put("command", finding.command());
            finding.evidence().stream()
                    .map(messages::text)
                    .forEach(cause.putArray("evidence")::add);
        }
        var log = entry.putArray("log");
        member.log(member.isFaulty() ? DiagnosisText.LOG_LINES : 0)
                .forEach(line ->
                        log.addObject()
                                .put("text", line.text())
                                .put("current", line.current())
                                .put("at", line.at().map(DiagnosisJson::seconds).orElse(null)));
    }

    private static ObjectNode document(int status) {
        return Json.mapper().createObjectNode().put("version", VERSION).put("status", status);
    }

    private static String seconds(Instant moment) {
        return moment.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
