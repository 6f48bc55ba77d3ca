package dev.pileus.model.repair.diagnosis;

import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.repair.causes.EvidenceTexts;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What is wrong with a cluster's members, and where to begin. A pure function of the evidence.
///
/// @param complete false while members are still being asked
public record ClusterDiagnosis(
        ClusterEvidence evidence, List<MemberDiagnosis> members, boolean complete) {
    public ClusterDiagnosis {
        members = List.copyOf(members);
    }

    public static ClusterDiagnosis of(ClusterEvidence evidence, boolean complete) {
        return new ClusterDiagnosis(
                evidence,
                evidence.members().stream()
                        .map(reading -> MemberDiagnosis.of(reading, evidence, complete))
                        .toList(),
                complete);
    }

    public Optional<MemberDiagnosis> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /// Returns whether nothing has responded, which a fault of this computer's network explains
    /// too.
    public boolean isOutOfReach() {
        return !evidence.roster().hasLeader()
                && evidence.members().stream().noneMatch(MemberReading::responds);
    }

    /// Returns the members with a fault of their own, in the order in which to attend to them:
    /// voters first, and among those the easiest.
    public List<MemberDiagnosis> faulty() {
        return members.stream()
                .filter(MemberDiagnosis::isFaulty)
                .sorted(
                        Comparator.comparing((MemberDiagnosis member) ->
                                        !member.reading().member().isVoter())
                                .thenComparing(member -> !member.reading().responds())
                                .thenComparing(member ->
                                        member.has(OutageCauses.UNKNOWN)
                                                || member.has(OutageCauses.DATABASE_DAMAGED)
                                                || member.has(OutageCauses.NOT_THE_MEMBER))
                                .thenComparing(member -> !member.has(OutageCauses.DAEMON_STOPPED)))
                .toList();
    }

    /// Returns the voters that keep the database from its quorum; empty if enough of them seem to
    /// work.
    public List<MemberReading> missingVoters() {
        return OutageCauses.missingVoters(evidence);
    }

    /// Returns the state of the cluster in one sentence, and where to begin in another.
    public Remark summary() {
        if (!complete) {
            return Remark.neutral("diagnosis.summary.asking");
        }
        if (evidence.shutdown().isPresent() && faulty().isEmpty()) {
            return shutDown(evidence.shutdown().get());
        }
        if (isOutOfReach()) {
            return new Remark(
                    Tone.DANGER,
                    Phrase.of("diagnosis.summary.outOfReach"),
                    Phrase.of(
                            members.isEmpty()
                                    ? "diagnosis.begin.socket"
                                    : "diagnosis.begin.network"));
        }
        var down = evidence.members().stream().filter(member -> !member.isUp()).toList();
        if (down.isEmpty()) {
            return members.stream().allMatch(MemberDiagnosis::isFine)
                    ? new Remark(Tone.OK, Phrase.of("diagnosis.summary.fine", members.size()))
                    : new Remark(
                            faulty().isEmpty() ? Tone.CAUTION : Tone.DANGER,
                            Phrase.of("diagnosis.summary.findings"),
                            beginning());
        }
        return new Remark(Tone.DANGER, outage(down), beginning());
    }

    private Remark shutDown(ShutdownRecord shutdown) {
        var on = evidence.members().stream().filter(one -> one.isUp() || one.responds()).toList();
        var voters = Phrase.firstOf(shutdown.voters(), shutdown.voters().size(), ", ");
        var state =
                on.isEmpty()
                        ? Phrase.of("shutdown.state.silent")
                        : Phrase.of(
                                "shutdown.state.on", EvidenceTexts.names(on.stream()), on.size());
        var next =
                evidence.roster().hasLeader()
                        ? Phrase.of("shutdown.state.advice")
                        : Phrase.of(
                                "shutdown.state.voters", shutdown.voters().size() / 2 + 1, voters);
        return new Remark(
                Tone.NEUTRAL, shutdown.headline(), new Phrase.Joined(" ", List.of(state, next)));
    }

    private Phrase outage(List<MemberReading> down) {
        var waiting =
                members.stream()
                        .filter(member -> member.has(OutageCauses.AWAITS_UPDATE))
                        .map(MemberDiagnosis::reading)
                        .toList();
        if (!waiting.isEmpty()) {
            return Phrase.of(
                    "diagnosis.summary.update",
                    EvidenceTexts.names(waiting.stream()),
                    waiting.size());
        }
        if (evidence.roster().hasLeader()) {
            return Phrase.of(
                    "diagnosis.summary.down", EvidenceTexts.names(down.stream()), down.size());
        }
        var missing = missingVoters();
        return missing.isEmpty()
                ? Phrase.of("diagnosis.summary.unread")
                : Phrase.of(
                        "diagnosis.summary.quorum",
                        EvidenceTexts.names(missing.stream()),
                        missing.size(),
                        evidence.majority(),
                        evidence.voters().size());
    }

    /// Names the first member to bring back, and those that a repair has left out, which must stay
    /// off.
    private Phrase beginning() {
        var sentences = new ArrayList<Phrase>();
        faulty().stream()
                .filter(member -> !member.has(OutageCauses.LEFT_OUT))
                .findFirst()
                .map(first ->
                        Phrase.of(
                                "diagnosis.begin.member", first.name(), first.remark().headline()))
                .ifPresent(sentences::add);
        var leftOut =
                faulty().stream()
                        .filter(member -> member.has(OutageCauses.LEFT_OUT))
                        .map(MemberDiagnosis::reading)
                        .toList();
        if (!leftOut.isEmpty()) {
            sentences.add(
                    Phrase.of(
                            "diagnosis.begin.leftOut",
                            EvidenceTexts.names(leftOut.stream()),
                            leftOut.size()));
        }
        return sentences.isEmpty() ? Phrase.verbatim("") : new Phrase.Joined(" ", sentences);
    }
}
