package dev.pileus.model.repair.diagnosis;

import dev.pileus.model.repair.causes.EvidenceTexts;
import dev.pileus.model.repair.causes.OutageCause;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.causes.OutageFinding;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.stream.Stream;

/// Why one member is down, or that it is not.
///
/// @param findings the cause first; empty if the member is fine, or is still being asked
public record MemberDiagnosis(MemberReading reading, List<OutageFinding> findings) {
    public MemberDiagnosis {
        findings = List.copyOf(findings);
    }

    /// Judges a member. Until all are read, "unknown" is no answer.
    static MemberDiagnosis of(MemberReading reading, ClusterEvidence cluster, boolean complete) {
        if (!reading.complete()) {
            return new MemberDiagnosis(reading, List.of());
        }
        var findings = OutageCauses.of(reading, cluster);
        return new MemberDiagnosis(
                reading,
                complete || findings.stream().noneMatch(finding -> finding.is(OutageCauses.UNKNOWN))
                        ? findings
                        : List.of());
    }

    public String name() {
        return reading.name();
    }

    public boolean isUp() {
        return reading.isUp();
    }

    /// Returns whether the member serves, or merely waits for others.
    public boolean isBack() {
        return isUp() || !isFaulty();
    }

    public boolean isFine() {
        return reading.isUp() && findings.isEmpty();
    }

    public boolean has(OutageCause cause) {
        return findings.stream().anyMatch(finding -> finding.is(cause));
    }

    /// Returns whether something is wrong with the member itself, rather than with those that it
    /// waits for.
    public boolean isFaulty() {
        return findings.stream().anyMatch(finding -> finding.tone() == Tone.DANGER);
    }

    /// Returns the two lines of the member's card: its state or first cause, and the weightiest
    /// evidence.
    public Remark remark() {
        if (!findings.isEmpty()) {
            var first = findings.getFirst();
            return new Remark(first.tone(), first.headline(), first.evidence().getFirst());
        }
        if (reading.isUp()) {
            return new Remark(
                    Tone.OK,
                    Phrase.of("diagnosis.member.up"),
                    Phrase.verbatim(reading.version().orElse("")));
        }
        return reading.port().state() == PortReading.State.UNASKED
                ? Remark.neutral("diagnosis.member.asking")
                : new Remark(
                        Tone.NEUTRAL,
                        Phrase.of("diagnosis.member.asking"),
                        EvidenceTexts.port(reading));
    }

    /// Returns whether the cause is one that only the log can explain further.
    public boolean needsLog() {
        return Stream.of(OutageCauses.UNKNOWN, OutageCauses.START_FAILS, OutageCauses.NOT_LISTENING)
                .anyMatch(this::has);
    }

    /// Returns the last lines of the daemon's log; empty if its host was not read.
    public List<DaemonLog.Entry> log(int lines) {
        return reading.state().map(state -> state.log().last(lines)).orElse(List.of());
    }
}
