package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.shutdown.ShutdownRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.Optional;

/// The cluster was shut down on purpose, and the member's host is off or is going off.
final class ShutDownCause implements OutageCause {
    private static final Duration GOING_OFF = Duration.ofMinutes(10);

    /// Returns whether a host whose daemon has stopped may still be going off.
    static boolean isRecent(ClusterEvidence cluster) {
        return cluster.shutdown()
                .filter(one -> !one.work().isOverdue(cluster.at().minus(GOING_OFF)))
                .isPresent();
    }

    @Override
    public String code() {
        return "SHUT_DOWN";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return cluster.shutdown()
                .filter(_ -> !member.isUp())
                .map(_ ->
                        found(
                                        member,
                                        Phrase.of(
                                                member.responds()
                                                        ? "diagnosis.evidence.hostOn"
                                                        : "diagnosis.evidence.hostOff"))
                                .withTone(Tone.NEUTRAL)
                                .withCommand(member.responds() ? ShutdownRequest.POWER_OFF : ""));
    }
}
