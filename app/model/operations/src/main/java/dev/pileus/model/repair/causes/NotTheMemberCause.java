package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.DaemonUnit;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.util.Optional;

/// The server at the member's address is not the member, as after a reinstallation. Trust or the
/// cluster's key would not make it one, and would keep it from replacing the member.
final class NotTheMemberCause implements OutageCause {

    @Override
    public String code() {
        return "NOT_THE_MEMBER";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        if (member.isUp()) {
            return Optional.empty();
        }
        // Another host must have had its database there, or the directory may be the wrong one.
        var blank =
                member.unread(HostReading.Reach.BLANK).filter(_ -> !cluster.witnesses().isEmpty());
        return blank.or(() -> member.state().flatMap(state -> evidence(state, cluster)))
                .map(evidence -> found(member, evidence))
                .map(finding ->
                        cluster.roster().hasLeader()
                                ? finding
                                : finding.withNext(
                                        Phrase.of("diagnosis.foreign.noQuorum", member.name())));
    }

    private static Optional<Phrase> evidence(HostState state, ClusterEvidence cluster) {
        if (state.ownAddresses().isEmpty()) {
            // A damaged database lacks the address too, but no daemon runs with it.
            boolean runs =
                    state.pid().isPresent()
                            && state.unit().filter(DaemonUnit::followsFailure).isEmpty();
            return runs || state.lacksLocalDatabase() || state.clusterCertificate().isEmpty()
                    ? Optional.of(Phrase.of("diagnosis.evidence.standalone", state.directory()))
                    : Optional.empty();
        }
        var trusted = cluster.roster().trusted();
        boolean isStranger =
                state.serverCertificate()
                        .filter(own ->
                                !trusted.isEmpty() && !trusted.contains(Fingerprint.of(own).hex()))
                        .isPresent();
        return isStranger && !state.clusterCertificate().equals(cluster.certificate())
                ? Optional.of(Phrase.of("diagnosis.evidence.stranger"))
                : Optional.empty();
    }
}
