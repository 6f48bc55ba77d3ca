package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.Optional;

/// The host's clock is far from that of this computer and of another host. That keeps the member
/// down only if the cluster certificate is not valid at that time.
final class ClockWrongCause implements OutageCause {
    /// Exceeds the time between the reading of a host and the end of a diagnosis.
    private static final Duration TOLERANCE = Duration.ofMinutes(3);

    @Override
    public String code() {
        return "CLOCK_WRONG";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var state = member.state().filter(read -> isWrong(read, cluster)).orElse(null);
        if (state == null
                || cluster.witnesses().stream()
                        .allMatch(other -> isWrong(other.state().orElseThrow(), cluster))) {
            return Optional.empty();
        }
        boolean harms =
                !member.isUp()
                        && cluster.certificate()
                                .filter(shared ->
                                        state.time().isBefore(shared.getNotBefore().toInstant())
                                                || state.time()
                                                        .isAfter(shared.getNotAfter().toInstant()))
                                .isPresent();
        return Optional.of(
                found(
                                member,
                                Phrase.of(
                                        "diagnosis.evidence.clock",
                                        new Phrase.FullMoment(state.time())))
                        .withTone(harms ? Tone.DANGER : Tone.CAUTION));
    }

    private static boolean isWrong(HostState state, ClusterEvidence cluster) {
        return Duration.between(state.time(), cluster.at()).abs().compareTo(TOLERANCE) > 0;
    }
}
