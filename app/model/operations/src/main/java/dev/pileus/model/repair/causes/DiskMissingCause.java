package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// The disk with the member's database is not mounted, or can no longer be read.
final class DiskMissingCause implements OutageCause {

    @Override
    public String code() {
        return "DISK_MISSING";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var state = member.state().filter(read -> read.ownAddresses().isEmpty());
        return member.unread(HostReading.Reach.UNMOUNTED)
                .or(() ->
                        state.flatMap(HostState::unmounted)
                                .map(path -> Phrase.of("diagnosis.evidence.unmounted", path)))
                .or(() ->
                        state.filter(HostState::hasUnreadableDisk)
                                .map(read ->
                                        Phrase.of(
                                                "diagnosis.evidence.unreadable", read.directory())))
                .map(evidence -> found(member, evidence));
    }
}
