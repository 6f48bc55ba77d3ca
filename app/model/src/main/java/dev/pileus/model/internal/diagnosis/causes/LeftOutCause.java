package dev.pileus.model.internal.diagnosis.causes;

import dev.pileus.model.internal.diagnosis.evidence.ClusterEvidence;
import dev.pileus.model.internal.diagnosis.evidence.MemberReading;
import dev.pileus.model.internal.state.OwnWork;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// A repair of the database has given the member up, so that it must not be started again.
final class LeftOutCause implements OutageCause {

    @Override
    public String code() {
        return "LEFT_OUT";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return member.listed()
                .filter(entry -> entry.config().containsKey(OwnWork.LEFT_OUT))
                .map(_ ->
                        found(member, Phrase.of("ownwork.leftOut.evidence"))
                                .withNext(Phrase.of("ownwork.leftOut.advice")));
    }
}
