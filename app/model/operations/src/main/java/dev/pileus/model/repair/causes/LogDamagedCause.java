package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// The daemon has set a damaged part of its Raft log aside and gone on. Its copy of the database
/// may lack changes, although the member serves.
final class LogDamagedCause implements OutageCause {

    @Override
    public String code() {
        return "LOG_DAMAGED";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return member.state()
                .filter(state -> !state.corruptFiles().isEmpty())
                .map(state ->
                        found(
                                        member,
                                        Phrase.of(
                                                "diagnosis.evidence.corrupt",
                                                state.directory(),
                                                Phrase.firstOf(state.corruptFiles(), 2, ", ")),
                                        state.directory() + "/database")
                                .withTone(Tone.CAUTION))
                .map(finding ->
                        cluster.roster().hasLeader()
                                ? finding
                                : finding.withNext(
                                        Phrase.of("diagnosis.corrupt.noQuorum", member.name())));
    }
}
