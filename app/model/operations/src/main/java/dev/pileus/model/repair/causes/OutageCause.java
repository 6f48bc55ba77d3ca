package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One reason why a member can be down. To add one, write a class, name it in [OutageCauses], and
/// add the texts `diagnosis.cause.CODE` and `diagnosis.next.CODE`.
public interface OutageCause {
    /// Returns the name of the cause in texts and in JSON, which scripts rely on.
    String code();

    /// Returns the finding, if the evidence shows this cause now. Does not block.
    Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster);

    /// Returns whether the cause merely follows from any earlier one in the registry, and is then
    /// left out.
    default boolean isSymptom() {
        return false;
    }

    /// Creates a red finding.
    ///
    /// @param arguments those of its next step, after the member's name
    default OutageFinding found(MemberReading member, Phrase evidence, Object... arguments) {
        var all = Stream.concat(Stream.of(member.name()), Stream.of(arguments)).toArray();
        return new OutageFinding(
                code(),
                Tone.DANGER,
                List.of(evidence),
                Phrase.of("diagnosis.next." + code(), all),
                "");
    }
}
