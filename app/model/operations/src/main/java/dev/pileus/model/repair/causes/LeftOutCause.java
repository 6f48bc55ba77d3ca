package dev.pileus.model.repair.causes;

import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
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
